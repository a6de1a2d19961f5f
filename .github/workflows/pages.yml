# Publishes the page that `check` built and tested. In the repository's settings, the source of
# Pages must be "GitHub Actions".
name: pages

on:
  workflow_run:
    workflows: [check]
    types: [completed]
    branches: [main]

permissions: {}

jobs:
  publish:
    # A pull request can come from a fork's branch named main, so the event is checked too.
    if: github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    concurrency: pages
    permissions:
      actions: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
          run-id: ${{ github.event.workflow_run.id }}
          github-token: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
