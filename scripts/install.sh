#!/usr/bin/env bash
# Installs missing build dependencies. `tests` adds Chromium, `wasi` adds the WASI target, `full` and `packaging` add what
# those test tiers need, and `release` adds everything.
set -eu
. "$(dirname "$0")/path.sh"

say() { printf '\n> %s\n' "$*"; }
fail() { printf '\n%s\n' "$*" >&2; exit 1; }
have() { command -v "$1" >/dev/null 2>&1; }

have cargo || fail "Rust is not installed. Install it from https://rustup.rs, open a new shell, and run this again."
have cc || fail "A C compiler is not installed. Install one (Debian: sudo apt-get install build-essential, macOS: xcode-select --install), and run this again."
have node || fail "Node.js is not installed. Install the LTS release from https://nodejs.org, and run this again."
case $(node --version) in
  v?.* | v1?.* | v2[0-5].*)
    fail "Node.js $(node --version) is not supported. Conclave needs 26 or newer. Install the LTS release from https://nodejs.org, and run this again." ;;
esac

target() {
  [ ! -d "$(rustc --print target-libdir --target "$1")" ] || return 0
  say "Installing the Rust target $1 (about 20 MB)."
  rustup target add "$1" ||
    fail "Could not install the Rust target $1. Check your network connection. If you don't use rustup, install the target with your package manager."
}

target wasm32-unknown-unknown

have npm || fail "npm is not installed. Install Node.js, which includes it, from https://nodejs.org, and run this again."
if [ ! node_modules/.package-lock.json -nt package-lock.json ]; then
  say "Installing npm dependencies."
  # The script of this package itself is for those who install it from git.
  npm ci --include=dev --no-audit --no-fund --ignore-scripts || fail "npm ci failed. Check your network connection, remove node_modules, and run this again."
fi
case "${1-}" in wasi | full | release) target wasm32-wasip1 ;; esac
case "${1-}" in tests | full | packaging | release) ;; *) exit 0 ;; esac
chromium=$(node scripts/print-chromium.mjs)
if [ -z "$chromium" ]; then
  if [ -f /etc/debian_version ] && [ "$(id -u)" = 0 ] && have apt-get; then
    say "Installing Chromium with apt-get (about 100 MB)."
    export DEBIAN_FRONTEND=noninteractive
    { apt-get update -q && apt-get install -y -q --no-install-recommends chromium fonts-dejavu-core; } ||
      fail "Could not install Chromium. Install Chromium or Chrome, or set CHROMIUM to its path, and run this again."
  else
    fail "The browser tests need Chrome, Chromium or Edge. Install one (Debian: sudo apt-get install chromium), or set CHROMIUM to its path, and run this again."
  fi
fi

case "$1" in full | release) scripts/install-test-tools.sh ;; esac
case "$1" in packaging | release) ;; *) exit 0 ;; esac
scripts/install-packaging-tools.sh
scripts/install-sites.sh

# Usage: install_python DIRECTORY REQUIREMENT...
install_python() {
  local directory="target/python/$1"
  shift
  [ "$(cat "$directory/requirements" 2>/dev/null)" != "$*" ] || return 0
  say "Installing $* into $directory."
  if ! python3 -m pip --version >/dev/null 2>&1 && [ -f /etc/debian_version ] && [ "$(id -u)" = 0 ]; then
    { apt-get update -q && apt-get install -y -q --no-install-recommends python3-pip; } || true
  fi
  rm -rf "$directory"
  python3 -m pip install --quiet --disable-pip-version-check --root-user-action=ignore --no-compile --target "$directory" "$@" ||
    fail "Could not install $1. Install Python 3.11 or later with pip, check your network connection, and run this again."
  echo "$*" >"$directory/requirements"
}

# Their dependencies conflict, so each generator has its own directory.
install_python mkdocs mkdocs-material==9.6.14
install_python zensical zensical==0.1.6
install_python sphinx sphinx==9.0.4 myst-parser==5.2.1 furo==2025.12.19
