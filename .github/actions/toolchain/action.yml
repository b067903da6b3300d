name: Install the toolchain
description: Installs Rust and Node.js.
inputs:
  rust:
    description: A Rust release or channel. The default is pinned, because a newer Clippy would report new warnings.
  node:
    description: A Node.js version. The default is pinned to one long-term support release, so that an update can't block publishing.
runs:
  using: composite
  steps:
    # A rust-toolchain.toml would also apply to machines on which rustup can't download.
    - name: Install Rust
      shell: bash
      env:
        RUST_VERSION: ${{ inputs.rust || '1.100.1' }}
      run: |
        rustup toolchain install "$RUST_VERSION" --profile minimal --component clippy,rustfmt --no-self-update
        echo "RUSTUP_TOOLCHAIN=$RUST_VERSION" >> "$GITHUB_ENV"
    - uses: actions/setup-node@v5
      with:
        node-version: ${{ inputs.node || '26.15.1' }}
        package-manager-cache: false
