name: Long tests

on:
  schedule:
    - cron: "17 1 * * 3,6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: long

jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      # Some suites check out earlier releases.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo apt-get update && sudo apt-get install -y maven
      - run: npm ci
      - run: sudo env "PATH=$PATH" CI=true npm run test:long -- --shard "${{ matrix.shard }}/8"
