name: Nightly
on:
  schedule: [{ cron: "17 2 * * *" }]
  workflow_dispatch:
permissions:
  contents: read

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: drills, command: drill --all --no-healthy --page --keep }
          - { name: chaos, command: run kv/RS-004 kv/RS-005 avalanche/CT-001 avalanche/LT-003 --ci }
          # One version against itself: anything but a pass means that the runner is too noisy for the gate.
          - { name: same-version, command: gate --base HEAD --all }
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: ci/gameday.sh ${{ matrix.command }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.name }}
          path: .gameday/reports
          include-hidden-files: true

  search:
    strategy:
      fail-fast: false
      matrix:
        system: [kv, counter, graph, avalanche]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      # Disk faults need root.
      - run: ci/as_root.sh node bin/gameday.mjs search --system ${{ matrix.system }} --minutes 10
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v6
        with:
          name: search-${{ matrix.system }}
          path: .gameday/searches
          include-hidden-files: true

  long-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    # Together they take longer than a job may.
    strategy:
      fail-fast: false
      matrix:
        include:
          - run: npm run test:full -- --strict --without fast-machine orchestrator
          - run: npm run test:full -- --strict --without fast-machine tests
          - run: npm run test:full -- --strict --without fast-machine alerts benchmarks checkers dev docs examples services simulator tools
    steps:
      - uses: actions/checkout@v6
        # Some tests check out earlier versions.
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: ./.github/actions/setup
      - run: ci/as_root.sh ${{ matrix.run }}
