name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-24.04
    # .ci/run installs Debian's browsers, which Ubuntu has only as snaps.
    container: node:20.20.2-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - name: Trust the checkout, which belongs to the user outside the container
        run: git config --global --add safe.directory '*'
      - run: bash .ci/run
