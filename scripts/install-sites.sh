#!/usr/bin/env bash
# Installs the JavaScript site generators into target/sites for tests/packaging/sites.spec.mjs, unless they are up to date.
set -euo pipefail
# shellcheck source=scripts/path.sh
. "$(dirname "$0")/path.sh"

sites=target/sites
if cmp -s tests/sites/package-lock.json $sites/installed-lock.json; then exit 0; fi

printf '\n> Installing the site generators into %s.\n' $sites
mkdir -p $sites
rm -f $sites/installed-lock.json
cp tests/sites/package.json tests/sites/package-lock.json $sites/
if ! (cd $sites && npm ci --include=dev --no-audit --no-fund --ignore-scripts --loglevel=error); then
  printf '\nCould not install the site generators. Check your network connection, and run this again.\n' >&2
  exit 1
fi
cp tests/sites/package-lock.json $sites/installed-lock.json
