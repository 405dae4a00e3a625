name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
defaults:
  run:
    # PowerShell would drop the -- in npm commands.
    shell: bash
jobs:
  full:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    runs-on: ubuntu-24.04
    # A file cannot be split between jobs, so allow at least twice the longest in test/durations.json.
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      # .ci/run uses it to install code-server and geckodriver.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: bash .ci/run all --shard=${{ matrix.shard }}/${{ strategy.job-total }}
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        # Node 20 is too old for the kernel, so the set-up installs the Node wheel.
        node: [20, 24]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - uses: actions/setup-python@v6
        with:
          python-version: '3.13'
      - run: npm run build
      - run: npm run lint
      - run: npx tsc --noEmit
      - run: npm run setup
      - run: npm test -- quick
      - run: npm run notebooks -- --check notebooks/04-two-generals.ipynb
