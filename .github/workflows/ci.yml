name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-24.04
    # .ci/run installs Debian's browsers, which Ubuntu has only as snaps.
    container: node:26.15.1-bookworm
    timeout-minutes: 180
    env:
      # The nightly run leaves no test out.
      NINES_ALL: ${{ github.event_name == 'schedule' && '1' || '' }}
    steps:
      - uses: actions/checkout@v4
      - name: Trust the checkout, which belongs to the user outside the container
        run: git config --global --add safe.directory '*'
      - run: bash .ci/run

  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26.15.1
      - run: npm ci && npx nines run web-shop
      - run: npm ci && npm test
