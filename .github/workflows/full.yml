name: Full tier

on:
  schedule:
    - cron: "17 2 * * 1" # Mondays, in UTC
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: full

jobs:
  test:
    runs-on: ubuntu-24.04
    # The runner installs the browsers and Kafka clients by the names of Debian's packages.
    container:
      image: python:3.15-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      # The container's user does not own the checkout.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make test-all
