# The checks of .ci/run, in parallel jobs.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: lint
            command: make lint
          - name: Go
            command: go run ./scripts/ci -only go,compat
          - name: race detector
            command: go run ./scripts/ci -only tools,race
          - name: Node and Chromium
            command: go run ./scripts/ci -only tools,npm,build,node,browser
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
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: ${{ matrix.command }}
