# This workflow passes actionlint, but it has never run on GitHub.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 4 * * 1" # New vulnerabilities are also found in unchanged packages.

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  checks:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests need Debian's packages, and root for network namespaces and loop devices.
    container:
      image: python:3.14-bookworm
      options: --privileged --init --shm-size 2g --volume /dev:/dev
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # Tests run the commits of earlier releases.
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: chown -R root:root . # git refuses a clone of another user.
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: durations
          path: .durations
          include-hidden-files: true

  wheels:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: python:3.14-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: chown -R root:root .
      - run: make dist
      - name: Install the wheel, and run its demo
        run: |
          python -m venv /tmp/installed
          /tmp/installed/bin/pip install "$(echo dist/quorumbook-*.whl)[settlement,web]"
          cd /tmp && installed/bin/quorumbook demo --once
      - uses: actions/upload-artifact@v4
        with:
          name: wheels
          path: dist

  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Scan the Python locks
        run: git ls-files 'config/requirements/*.txt' | xargs -tn1 pipx run pip-audit --disable-pip --require-hashes -r
      - name: Scan the npm locks
        if: ${{ !cancelled() }}
        run: git ls-files '*/package-lock.json' | xargs dirname | xargs -tn1 npm audit --package-lock-only --prefix
