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
