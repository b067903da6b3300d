# Tests each version tag (such as v0.1.0), then builds the packages and attaches them to a release.
name: Packages
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/test-job.yml
    with: { name: ci, command: .ci/run --all }
  packaging:
    uses: ./.github/workflows/test-job.yml
    with: { name: packaging, command: make test-packaging }
  pack:
    needs: [ci, packaging]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
      - run: make package
      - name: Attach the packages to the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" target/package/* --clobber
