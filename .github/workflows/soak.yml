# Runs the soak in four parts, each night and on request. It has a file of its own, because GitHub disables a
# whole workflow with a schedule in a fork, and after 60 days without activity.
name: Soak

on:
  workflow_dispatch:
  schedule:
    - cron: '17 3 * * *'

permissions:
  contents: read

jobs:
  soak:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends redis-server
          npm run test:soak -- --shard ${{ matrix.part }}/4
