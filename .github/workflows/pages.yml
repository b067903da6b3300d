# Tests every push to main, then deploys the web app to GitHub Pages. In the repository settings, set the Pages source to
# "GitHub Actions".
name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency: pages
jobs:
  ci:
    uses: ./.github/workflows/test-job.yml
    with: { name: ci, command: .ci/run }
  publish:
    needs: [ci]
    permissions:
      contents: read
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
      - id: pages
        uses: actions/configure-pages@v6
      - run: make build
        env:
          CONCLAVE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
