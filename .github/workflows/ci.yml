name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # Only needed to run npm. `npm ci` installs the Node that Rolecall runs on.
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # Some of the services under test are built from Go modules.
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      # debootstrap verifies the Debian test hosts with the keyring. Maven downloads the Java services.
      - name: Install prerequisites
        run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring maven
      # The tests boot systemd containers, which needs root. sudo resets PATH, so pass it on.
      - name: Test
        run: sudo env "PATH=$PATH" CI=true .ci/run
