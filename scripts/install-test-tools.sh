#!/usr/bin/env bash
# Installs actionlint and, when run as root on Debian or Ubuntu, ShellCheck, Firefox, WebKit and Chromium's headless shell.
set -euo pipefail
# shellcheck source=scripts/path.sh
. "$(dirname "$0")/path.sh"
# shellcheck source=scripts/prebuilt.sh
. scripts/prebuilt.sh

have actionlint || install_optional actionlint 1.7.12 rhysd linux_amd64

packages=()
have shellcheck || packages+=(shellcheck)
[ -n "${FIREFOX-}" ] || have firefox-esr || have firefox || packages+=(firefox-esr)
{ have WebKitWebDriver && have Xvfb; } || packages+=(webkit2gtk-driver xvfb)
# Only Debian has this package, and the tests can use the whole browser instead.
if [ "$(id -u)" = 0 ] && grep -qsx ID=debian /etc/os-release; then
  have chromium-headless-shell || packages+=(chromium-headless-shell)
fi
[ ${#packages[@]} -gt 0 ] || exit 0

if [ "$(id -u)" = 0 ] && have apt-get; then
  printf '\n> Installing %s with apt-get.\n' "${packages[*]}"
  export DEBIAN_FRONTEND=noninteractive
  if apt-get update -q && apt-get install -y -q --no-install-recommends "${packages[@]}"; then exit 0; fi
fi
printf '\n> Some stages need tools that may be missing. To install them on Debian: sudo apt-get install %s\n' "${packages[*]}"
