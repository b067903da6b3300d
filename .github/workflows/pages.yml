# Deploys each push to main to GitHub Pages, once the quick tests pass. The Tests workflow runs the full suite.
# In the repository settings, set the Pages source to "GitHub Actions".
name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency: pages
jobs:
  quick:
    uses: ./.github/workflows/test-job.yml
    with: { name: quick, command: make test }
  site:
    permissions:
      contents: read
      pages: read
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      # Ubuntu's AppArmor policy allows the sandbox of the preinstalled Chrome, but not that of the preinstalled Chromium.
      CHROMIUM: google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/toolchain
      - id: pages
        uses: actions/configure-pages@v6
      - run: scripts/install.sh tests
      - name: Build the site, and run the user journeys on it
        run: scripts/test.sh site-journeys
        env:
          CONCLAVE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  publish:
    needs: [quick, site]
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
