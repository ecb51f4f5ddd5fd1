# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
# k6 sends trends as native histograms of schema 3: bucket -40 is 28.7–31.3 ms, bucket -30 is 68.2–74.3 ms.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: WriteLatencyHigh, from 31 s to 60 s two writes in a hundred take about 70 ms
    interval: 1s
    input_series:
      - { series: "gameday_objective_write_p99_seconds", values: "0.05x100" }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="0", operation="write"}',
          values: "{{schema:3 sum:0 count:0 offset:-40 buckets:[0]}}+{{schema:3 sum:3 count:98 offset:-40 buckets:[98]}}x100",
        }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="1", operation="write"}',
          values: "_x30 {{schema:3 sum:0 count:0 offset:-30 buckets:[0]}}+{{schema:3 sum:0.14 count:2 offset:-30 buckets:[2]}}x30 stale",
        }
      # Slow reads must not fire the alert on writes.
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="0", operation="read"}',
          values: "{{schema:3 sum:0 count:0 offset:-30 buckets:[0]}}+{{schema:3 sum:7 count:100 offset:-30 buckets:[100]}}x100",
        }
    alert_rule_test:
      - { alertname: WriteLatencyHigh, eval_time: 29s, exp_alerts: [] }
      - { alertname: WriteLatencyHigh, eval_time: 42s, exp_alerts: [] }
      - alertname: WriteLatencyHigh
        eval_time: 43s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: gameday, run_id: r }
            exp_annotations:
              summary: Writes take longer than the objective allows.
              description: Clients see a p99 write latency of 71.17ms, retries included. Check whether one node is slow or all are, then check their disks.
              runbook_url: docs/runbooks/WriteLatencyHigh.md
              depends_on_speed: latency
              dashboard_url: d/gameday-overview
              drill: kv/drills/no-majority
      - { alertname: WriteLatencyHigh, eval_time: 70s, exp_alerts: [] }

  - name: WriteLatencyHigh, a healthy election holds the writes of 1.2 s up, and nothing fires
    interval: 1s
    input_series:
      - { series: "gameday_objective_write_p99_seconds", values: "0.05x100" }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="0", operation="write"}',
          values: "{{schema:3 sum:0 count:0 offset:-40 buckets:[0]}}+{{schema:3 sum:3 count:100 offset:-40 buckets:[100]}}x100",
        }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="1", operation="write"}',
          values: "{{schema:3 sum:0 count:0 offset:0 buckets:[0]}}x30 {{schema:3 sum:60 count:60 offset:0 buckets:[60]}} {{schema:3 sum:120 count:120 offset:0 buckets:[120]}}x60",
        }
    alert_rule_test:
      - { alertname: WriteLatencyHigh, eval_time: 35s, exp_alerts: [] }
      - { alertname: WriteLatencyHigh, eval_time: 40s, exp_alerts: [] }
      - { alertname: WriteLatencyHigh, eval_time: 42s, exp_alerts: [] }
      - { alertname: WriteLatencyHigh, eval_time: 45s, exp_alerts: [] }
    promql_expr_test:
      # It was seen, and was over in time.
      - expr: ALERTS{alertname="WriteLatencyHigh"}
        eval_time: 34s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="WriteLatencyHigh", alertstate="pending", run_id="r", severity="warning", route="ci", system="gameday"}',
              value: 1,
            }

  - name: ReadLatencyHigh, from 31 s to 60 s two reads in a hundred take about 70 ms
    interval: 1s
    input_series:
      - { series: "gameday_objective_read_p99_seconds", values: "0.05x100" }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="0", operation="read"}',
          values: "{{schema:3 sum:0 count:0 offset:-40 buckets:[0]}}+{{schema:3 sum:3 count:98 offset:-40 buckets:[98]}}x100",
        }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="1", operation="read"}',
          values: "_x30 {{schema:3 sum:0 count:0 offset:-30 buckets:[0]}}+{{schema:3 sum:0.14 count:2 offset:-30 buckets:[2]}}x30 stale",
        }
      - {
          series: 'k6_operation_duration_seconds{run_id="r", segment="0", operation="write"}',
          values: "{{schema:3 sum:0 count:0 offset:-30 buckets:[0]}}+{{schema:3 sum:7 count:100 offset:-30 buckets:[100]}}x100",
        }
    alert_rule_test:
      - { alertname: ReadLatencyHigh, eval_time: 29s, exp_alerts: [] }
      - { alertname: ReadLatencyHigh, eval_time: 42s, exp_alerts: [] }
      - alertname: ReadLatencyHigh
        eval_time: 43s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: gameday, run_id: r }
            exp_annotations:
              summary: Linearizable reads take longer than the objective allows.
              description: Clients see a p99 read latency of 71.17ms, retries included. Check whether one node is slow or all are, then check their CPU usage.
              runbook_url: docs/runbooks/ReadLatencyHigh.md
              depends_on_speed: latency
              dashboard_url: d/gameday-overview
              drill: kv/drills/no-majority
      - { alertname: ReadLatencyHigh, eval_time: 70s, exp_alerts: [] }

  - name: StaleRead, one is enough, and it stays until k6 ends
    interval: 1s
    input_series:
      - { series: 'k6_stale_reads_total{run_id="r", segment="0"}', values: "0x20 1x30 stale" }
      - { series: 'k6_client_checks_total{run_id="r", segment="0"}', values: "0x9 5x41 stale" }
    alert_rule_test:
      # No `for`: the evaluation before the first one is silent, the first one fires.
      - { alertname: StaleRead, eval_time: 20s, exp_alerts: [] }
      - alertname: StaleRead
        eval_time: 21s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, run_id: r, segment: "0" }
            exp_annotations: &stale
              summary: An acknowledged write was not visible to a later linearizable read.
              description: "Reads that missed the client's own acknowledged write: 1. A write was lost, or a node served stale data. Stop writing, and keep the data directories."
              measures: stale reads
              runbook_url: docs/runbooks/StaleRead.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/lost-writes
              stays: one violation is enough; the count is kept for the rest of the run
      - alertname: StaleRead
        eval_time: 50s
        exp_alerts:
          [
            {
              exp_labels: { severity: critical, route: ci, system: gameday, run_id: r, segment: "0" },
              exp_annotations: *stale,
            },
          ]
      - { alertname: StaleRead, eval_time: 55s, exp_alerts: [] }
    promql_expr_test:
      # Until something was checked there is nothing to judge.
      - { expr: "run:stale_reads:checked", eval_time: 9s, exp_samples: [] }
      - expr: run:stale_reads:checked
        eval_time: 10s
        exp_samples: [{ labels: 'run:stale_reads:checked{run_id="r", segment="0"}', value: 0 }]
      # k6 has ended: what it counted in its last second is seen all the same.
      - { expr: 'count(ALERTS{alertname="StaleRead"})', eval_time: 52s, exp_samples: [{ labels: "{}", value: 1 }] }

  - name: WriteDuplicated, one is enough, and it stays until k6 ends
    interval: 1s
    input_series:
      - { series: 'k6_duplicate_writes_total{run_id="r", segment="0"}', values: "0x20 2x30 stale" }
      - { series: 'k6_repeated_writes_total{run_id="r", segment="0"}', values: "0x9 5x41 stale" }
    alert_rule_test:
      - { alertname: WriteDuplicated, eval_time: 20s, exp_alerts: [] }
      - alertname: WriteDuplicated
        eval_time: 21s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, run_id: r, segment: "0" }
            exp_annotations:
              summary: A write that was sent twice with one Idempotency-Key took effect twice.
              description: "Retried writes that returned a different entry: 2. Retries are no longer safe. Check how many idempotency keys the nodes keep, and for how long."
              measures: duplicated writes
              runbook_url: docs/runbooks/WriteDuplicated.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/misbehaviour
              stays: one violation is enough; the count is kept for the rest of the run
      - { alertname: WriteDuplicated, eval_time: 55s, exp_alerts: [] }
    promql_expr_test:
      - { expr: "run:duplicate_writes:checked", eval_time: 9s, exp_samples: [] }
      # k6 has ended: what it counted in its last second is seen all the same.
      - {
          expr: 'count(ALERTS{alertname="WriteDuplicated"})',
          eval_time: 52s,
          exp_samples: [{ labels: "{}", value: 1 }],
        }
