#!/usr/bin/env bash
# Runs test tiers or single stages. `scripts/test.sh --help` lists them.
set -eu
. "$(dirname "$0")/path.sh"
# rustc is about a tenth faster if its allocator asks Linux for huge pages.
[ ! -d /sys/kernel/mm/transparent_hugepage ] || export MALLOC_CONF="${MALLOC_CONF-thp:always,metadata_thp:always}"
exec node scripts/testing/main.mjs "$@"
