# Sourced by the other scripts: goes to the checkout and finds its tools.
cd "$(dirname "${BASH_SOURCE[0]}")/.."
tool_cache="${XDG_CACHE_HOME:-$HOME/.cache}/conclave"
export PATH="$PWD/node_modules/.bin:$tool_cache/bin:$PATH:${CARGO_HOME:-$HOME/.cargo}/bin"
