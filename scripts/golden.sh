#!/usr/bin/env bash
# Regenerates the golden files and the generated docs, lists those that changed, and fails if a test fails.
set -euo pipefail
# shellcheck source=scripts/path.sh
. "$(dirname "$0")/path.sh"

changes=$(mktemp)
trap 'rm -f "$changes"' EXIT

# Any test may have a golden file, so this runs all but the long tests.
run_tests() { cargo test --locked --no-fail-fast --tests --quiet -- --skip long::; }

status=0
GOLDEN_CHANGES=$changes run_tests || status=$?
if [ "$status" != 0 ] && [ -s "$changes" ]; then
  printf '\n> Running the tests again, because some may have read a file before it was regenerated.\n'
  status=0
  run_tests || status=$?
fi

if [ -s "$changes" ]; then
  printf '\nRegenerated:\n'
  sort -u "$changes"
else
  printf '\nNo golden files changed.\n'
fi
if [ "$status" != 0 ]; then printf '\nThe tests failed, so some files may be out of date. See the output above.\n' >&2; fi
exit "$status"
