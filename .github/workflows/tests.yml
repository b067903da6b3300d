# Runs all tests on pull requests. The Pages and Packages workflows call it before they publish.
name: Tests
on:
  pull_request:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: ci, command: .ci/run }
          - { name: packaging, command: make test-packaging }
          - { name: macos, command: make test, os: macos-15 }
          - { name: stable-rust, command: make test, rust: stable, node: latest }
          - { name: oldest-node, command: make test, node: 20.12.0 }
    runs-on: ${{ matrix.os || 'ubuntu-24.04' }}
    timeout-minutes: 90
    env:
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
        with:
          rust: ${{ matrix.rust }}
          node: ${{ matrix.node }}
      # Ubuntu's AppArmor policy allows the sandbox of the preinstalled Chrome, but not that of the preinstalled Chromium.
      - name: Choose Chrome
        if: runner.os == 'Linux'
        run: echo CHROMIUM=google-chrome >> "$GITHUB_ENV"
      - name: Install WebKit
        if: matrix.name == 'ci'
        run: sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends webkit2gtk-driver xvfb
      - name: Cache Cargo's downloads and builds, npm packages and tools
        uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            ~/.npm
            ~/.cache/conclave
            target
          key: ${{ matrix.name }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('**/Cargo.lock', '**/package-lock.json', 'scripts/install*.sh') }}
          restore-keys: ${{ matrix.name }}-${{ env.RUSTUP_TOOLCHAIN }}-
      - run: ${{ matrix.command }}
      - name: Upload screenshots of failed tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-output-${{ matrix.name }}
          path: test-output
          if-no-files-found: ignore
