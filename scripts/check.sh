#!/usr/bin/env bash
# The fast round while writing: form, lints, and the quick native tests.
set -eu
. "$(dirname "$0")/path.sh"
scripts/test.sh lints web-lints tool-lints js-lints shellcheck native
