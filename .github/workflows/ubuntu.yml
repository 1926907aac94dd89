name: Real Ubuntu

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  apply:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-22.04, ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci
      - name: Apply a site to the runner, and check that a second apply changes nothing
        run: npx controller apply examples/nginx/site.ts --local --yes --twice
      - name: Check the result with the system's own tools
        run: |
          systemctl is-active nginx
          curl --fail --silent --show-error --header 'Host: www.example.net' http://127.0.0.1/
