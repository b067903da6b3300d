#!/usr/bin/env bash
# Writes the golden files anew, after a change that is meant to change runs, sentences or pictures, and names those that
# changed. What links and experiments promised for good (links*.txt, link_numbers.txt, lab_wide_area.csv) stays.
set -eu
. "$(dirname "$0")/path.sh"
log=$(mktemp)
trap 'rm -f "$log"' EXIT
cargo test --no-run --test golden --test learn --test project --test text
GOLDEN=write cargo test --no-fail-fast --test golden --test learn --test project --test text -- --nocapture \
  >"$log" 2>&1 || printf 'Some tests failed for other reasons:\n%s\n' "$(grep -E '^test .*FAILED|^error' "$log" | sort -u)"
grep -o 'renewed .*' "$log" | sort || echo "No golden files changed."
