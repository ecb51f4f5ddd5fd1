name: Checks
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: checks-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
        node: ["26.10", latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: ./.github/actions/setup
        with:
          node: ${{ matrix.node }}
      - if: runner.os == 'Linux'
        run: npm test -- --strict
      # The integration tests read /proc.
      - if: runner.os == 'macOS'
        run: npm run check
      - run: ci/gameday.sh run kv/smoke counter/smoke graph/smoke avalanche/smoke --ci
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: smoke-${{ matrix.os }}-${{ matrix.node }}
          path: .gameday/reports
          include-hidden-files: true

  promises:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, account: runner }
          - { os: ubuntu-26.04, account: root }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: ./.github/actions/setup
      - if: matrix.account == 'runner'
        run: npm run test:ci -- --strict --turn "$GITHUB_RUN_NUMBER" --without root --without loop-devices
      - if: matrix.account == 'root'
        run: ci/as_root.sh npm run test:ci -- --strict --turn "$GITHUB_RUN_NUMBER"

  newest-k6:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - uses: grafana/setup-k6-action@v1
      # Gameday never replaces the k6 that this variable names, so the job fails if that k6 does not work.
      - run: echo "GAMEDAY_K6=$(command -v k6)" >>"$GITHUB_ENV"
      - run: node bin/gameday.mjs doctor
      - run: npm test -- --strict orchestrator/programs/k6 orchestrator/commands/run/remote_modules.long.test.ts
      - if: ${{ !cancelled() }}
        run: npm test -- --strict tests/runs/smoke.integration.test.ts tests/runs/sabotage.long.test.ts docs/guides

  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: ./.github/actions/setup
      - uses: actions/cache/restore@v5
        with:
          path: .gameday/gates/history.ndjson
          key: history-${{ github.run_id }}
          restore-keys: history-
      # A pull request is checked out as a merge, whose first parent is its base.
      - run: ci/gameday.sh gate --base "$BASE" --inconclusive warn ${REMOTE_WRITE:+--remote-write "$REMOTE_WRITE"}
        env:
          BASE: ${{ github.event_name == 'push' && !github.event.forced && !github.event.created && github.event.before || 'HEAD^1' }}
          REMOTE_WRITE: ${{ github.event_name == 'push' && vars.GAMEDAY_REMOTE_WRITE || '' }}
          GAMEDAY_REMOTE_WRITE_TOKEN: ${{ github.event_name == 'push' && secrets.GAMEDAY_REMOTE_WRITE_TOKEN || '' }}
      - if: ${{ !cancelled() && github.event_name == 'push' }}
        uses: actions/cache/save@v5
        with:
          path: .gameday/gates/history.ndjson
          key: history-${{ github.run_id }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: gate
          path: .gameday/reports
          include-hidden-files: true
