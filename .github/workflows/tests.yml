# Tests pull requests and main. The Pages workflow doesn't wait for these jobs.
name: Tests
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/test-job.yml
    with: { name: ci, command: .ci/run --all }
  packaging:
    uses: ./.github/workflows/test-job.yml
    with: { name: packaging, command: make test-packaging }
  macos:
    uses: ./.github/workflows/test-job.yml
    with: { name: macos, command: make test, os: macos-15 }
  stable-rust:
    uses: ./.github/workflows/test-job.yml
    with: { name: stable-rust, command: make test, rust: stable, node: latest }
  oldest-node:
    uses: ./.github/workflows/test-job.yml
    with: { name: oldest-node, command: make test, node: 26.0.0 }
