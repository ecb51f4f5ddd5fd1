name: Weekly
on:
  schedule: [{ cron: "43 3 * * 0" }]
  workflow_dispatch:
permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      # 35 minutes. The day of SK-001 needs more time and disk than a hosted runner has.
      - run: ci/gameday.sh run avalanche/ST-002
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: soak
          path: .gameday/reports
          include-hidden-files: true

  timed-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        # Some tests check out earlier versions.
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: ./.github/actions/setup
      - run: npm run test:timed -- --strict

  kubernetes-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        # Some tests check out earlier versions.
        with: { persist-credentials: false, fetch-depth: 0 }
      - uses: ./.github/actions/setup
      - run: sudo apt-get update && sudo apt-get install -y busybox-static containernetworking-plugins nftables
      # The local cluster has no k6-operator.
      - run: ci/as_root.sh npm run test:kubernetes -- --strict --without k6.io
