#!/usr/bin/env bash
# Runs the format checks, the lints and the quick native tests.
set -eu
. "$(dirname "$0")/path.sh"
scripts/test.sh lints web-lints tool-lints js-lints shellcheck native
