# Builds the page of the default branch and publishes it to GitHub Pages. It does not wait for the tests, so
# that no browser test can keep a teacher's fork offline.
name: Publish

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

# A run waits for the one before it, so that a slow build cannot replace a newer page. The group names the
# branch, because a push to another branch would otherwise cancel a run that is waiting.
concurrency:
  group: pages-${{ github.ref }}
  cancel-in-progress: false

jobs:
  build:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
