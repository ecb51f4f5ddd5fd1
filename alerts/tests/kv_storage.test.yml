# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [../kv.rules.yml]
evaluation_interval: 1s

tests:
  - name: KvFsyncSlow, the disk of one node takes 25–50 ms from 30 s to 60 s
    interval: 1s
    input_series:
      - { series: "gameday_objective_write_p99_seconds", values: "0.05x100" }
      - { series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="0.01"}', values: "0x100" }
      # 10 to 25 ms are not fast, and no reason for an alert.
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="0.025"}',
          values: "0+20x100",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="0.05"}',
          values: "0+20x100",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="+Inf"}',
          values: "0+20x100",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="0.005"}',
          values: "0+20x30 600x29 600+20x40",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="0.025"}',
          values: "0+20x30 600x29 600+20x40",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="0.05"}',
          values: "0+20x100",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="+Inf"}',
          values: "0+20x100",
        }
    alert_rule_test:
      - { alertname: KvFsyncSlow, eval_time: 29s, exp_alerts: [] }
      - { alertname: KvFsyncSlow, eval_time: 40s, exp_alerts: [] }
      - alertname: KvFsyncSlow
        eval_time: 41s
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: kv, instance: b, node: "1" }
            exp_annotations:
              summary: The disk of node 1 is slow to sync.
              description: The p99 fsync latency is 49.75ms, and a write waits for up to two fsyncs. Check what else is writing to that disk.
              runbook_url: docs/runbooks/KvFsyncSlow.md
              depends_on_speed: latency
              dashboard_url: d/gameday-kv
              drill: kv/drills/disk
      - { alertname: KvFsyncSlow, eval_time: 80s, exp_alerts: [] }

  - name: KvFsyncMissing, from 20 s to 50 s only one of three nodes syncs
    interval: 1s
    input_series:
      - { series: 'up{job="kv", node="0"}', values: "1x80" }
      - { series: 'up{job="kv", node="1"}', values: "1x80" }
      - { series: 'up{job="kv", node="2"}', values: "1x80" }
      - { series: 'kv_acknowledged_writes_total{job="kv", node="0"}', values: "0+100x80" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", node="0"}', values: "0+20x80" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", node="1"}', values: "0+20x20 400x29 400+20x30" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", node="2"}', values: "0+20x20 400x29 400+20x30" }
    alert_rule_test:
      - { alertname: KvFsyncMissing, eval_time: 19s, exp_alerts: [] }
      # Up to 29 s the range of 10 s still sees an fsync of the others.
      - { alertname: KvFsyncMissing, eval_time: 33s, exp_alerts: [] }
      - alertname: KvFsyncMissing
        eval_time: 34s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv }
            exp_annotations:
              summary: Writes are acknowledged without being synced on a majority of the nodes.
              description: 100.0 writes per second are acknowledged, but fewer than a majority of the nodes complete any fsync. A power failure would lose them. Check kv_wal_fsync_duration_seconds_count and kv_wal_bytes_written_total on each node.
              measures: acknowledged writes
              runbook_url: docs/runbooks/KvFsyncMissing.md
              depends_on_speed: never
              dashboard_url: d/gameday-kv
              drill: kv/drills/lying-fsync
      - { alertname: KvFsyncMissing, eval_time: 55s, exp_alerts: [] }

  - name: KvFsyncMissing, no node has ever synced; one of three being down is healthy; no writes need no fsync
    interval: 1s
    input_series:
      - { series: 'up{job="gameday", instance="g"}', values: "1x80" }
      - { series: 'up{job="kv", node="0"}', values: "1x80" }
      - { series: 'up{job="kv", node="1"}', values: "1x80" }
      - { series: 'up{job="kv", node="2"}', values: "1x30 0x50" }
      - { series: 'kv_acknowledged_writes_total{job="kv", node="0"}', values: "0+100x60 6000x20" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", node="0"}', values: "_x20 0+20x40 800x20" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", node="1"}', values: "_x20 0+20x40 800x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="KvFsyncMissing"}
        eval_time: 15s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="KvFsyncMissing", alertstate="firing", severity="critical", route="page", system="kv"}',
              value: 1,
            }
      - { expr: 'ALERTS{alertname="KvFsyncMissing"}', eval_time: 50s, exp_samples: [] }
      - { expr: 'ALERTS{alertname="KvFsyncMissing"}', eval_time: 79s, exp_samples: [] }

  - name: KvFsyncSkipped, b reports one write durable that it has not synced at 21 s, until it is restarted; rotations sync more often
    interval: 1s
    input_series:
      - { series: 'kv_wal_records_per_fsync_count{job="kv", instance="a", node="0"}', values: "0+20x60" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="a", node="0"}', values: "3+20x60" }
      - { series: 'kv_wal_records_per_fsync_count{job="kv", instance="b", node="1"}', values: "0+20x40 stale 0x20" }
      - {
          series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="b", node="1"}',
          values: "0+20x20 419+20x19 stale 0x20",
        }
    alert_rule_test:
      - { alertname: KvFsyncSkipped, eval_time: 20s, exp_alerts: [] }
      - alertname: KvFsyncSkipped
        eval_time: 21s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: b, node: "1" }
            exp_annotations:
              summary: A node reports writes as durable without syncing them.
              description: "Log writes that node 1 (b) reported as durable without an fdatasync: 1. They count towards a majority, but a power failure would lose them. Compare the node's kv_wal_records_per_fsync_count with its kv_wal_fsync_duration_seconds_count."
              measures: writes without an fsync
              runbook_url: docs/runbooks/KvFsyncSkipped.md
              dashboard_url: d/gameday-kv
              drill: kv/drills/lying-fsync
              stays: the difference is kept until the node restarts
      - { alertname: KvFsyncSkipped, eval_time: 50s, exp_alerts: [] }

  - name: KvFsyncImplausible, b takes 0.2 µs from 20 s to 50 s; 40 µs, as in memory, are healthy, and so is a node that is idle
    interval: 1s
    input_series:
      - { series: 'kv_wal_fsync_duration_seconds_sum{job="kv", instance="a", node="0"}', values: "0+0.004x80" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="a", node="0"}', values: "0+100x80" }
      - {
          series: 'kv_wal_fsync_duration_seconds_sum{job="kv", instance="b", node="1"}',
          values: "0+0.004x20 0.08002+0.00002x29 0.0846+0.004x30",
        }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="b", node="1"}', values: "0+100x80" }
      - { series: 'kv_wal_fsync_duration_seconds_sum{job="kv", instance="c", node="2"}', values: "0x80" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="c", node="2"}', values: "0x80" }
    alert_rule_test:
      - { alertname: KvFsyncImplausible, eval_time: 19s, exp_alerts: [] }
      - { alertname: KvFsyncImplausible, eval_time: 32s, exp_alerts: [] }
      - alertname: KvFsyncImplausible
        eval_time: 33s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: b, node: "1" }
            exp_annotations:
              summary: A node's fsyncs are too fast to be real.
              description: An fsync on node 1 (b) takes 200ns on average. That is faster than a system call, so the node is not syncing, and a power failure would lose acknowledged writes. Confirm it with strace.
              runbook_url: docs/runbooks/KvFsyncImplausible.md
              depends_on_speed: never
              dashboard_url: d/gameday-kv
              drill: kv/drills/lying-fsync
      - { alertname: KvFsyncImplausible, eval_time: 55s, exp_alerts: [] }

  - name: KvFsyncImplausible, b loses the processor for 4 ms in one of 100 claimed fsyncs; a has the same mean and is healthy
    interval: 1s
    input_series:
      - { series: 'kv_wal_fsync_duration_seconds_sum{job="kv", instance="a", node="0"}', values: "0+0.004x20" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="a", node="0"}', values: "0+100x20" }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="5e-06"}',
          values: "0+0x20",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="0.005"}',
          values: "0+100x20",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="a", node="0", le="+Inf"}',
          values: "0+100x20",
        }
      - { series: 'kv_wal_fsync_duration_seconds_sum{job="kv", instance="b", node="1"}', values: "0+0.004x20" }
      - { series: 'kv_wal_fsync_duration_seconds_count{job="kv", instance="b", node="1"}', values: "0+100x20" }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="5e-06"}',
          values: "0+99x20",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="0.005"}',
          values: "0+100x20",
        }
      - {
          series: 'kv_wal_fsync_duration_seconds_bucket{job="kv", instance="b", node="1", le="+Inf"}',
          values: "0+100x20",
        }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="KvFsyncImplausible", alertstate="firing"})
        eval_time: 20s
        exp_samples: [{ labels: '{instance="b"}', value: 1 }]

  - name: KvAcknowledgedBeforeSync, once at 21 s, until the node is restarted
    interval: 1s
    input_series:
      - {
          series: 'kv_acknowledged_before_sync_total{job="kv", instance="a", node="0"}',
          values: "0x20 1x20 stale 0x20",
        }
      - { series: 'kv_acknowledged_before_sync_total{job="kv", instance="b", node="1"}', values: "0x60" }
    alert_rule_test:
      - { alertname: KvAcknowledgedBeforeSync, eval_time: 20s, exp_alerts: [] }
      - alertname: KvAcknowledgedBeforeSync
        eval_time: 21s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: a, node: "0" }
            exp_annotations:
              summary: A write was acknowledged before it was on disk.
              description: "Writes that node 0 (a) acknowledged before their log entry was synced: 1. This is a bug in the node, not a disk problem. Keep the logs and the data directory."
              measures: writes acknowledged before their fsync
              runbook_url: docs/runbooks/KvAcknowledgedBeforeSync.md
              dashboard_url: d/gameday-kv
              drill: kv/drills/misbehaviour
              stays: one violation is enough; the count is kept until the node restarts
      - { alertname: KvAcknowledgedBeforeSync, eval_time: 50s, exp_alerts: [] }

  - name: KvAcknowledgedUnaudited, b answers five writes too many from 21 s on, until it is restarted; other requests and failures do not count
    interval: 1s
    input_series:
      - {
          series: 'http_requests_total{job="kv", instance="a", node="0", method="POST", route="/api/kv", status="201"}',
          values: "0+10x60",
        }
      - {
          series: 'http_requests_total{job="kv", instance="a", node="0", method="DELETE", route="/api/kv/:id", status="404"}',
          values: "0+3x60",
        }
      - {
          series: 'http_requests_total{job="kv", instance="a", node="0", method="GET", route="/api/kv/:id", status="200"}',
          values: "0+30x60",
        }
      - {
          series: 'http_requests_total{job="kv", instance="a", node="0", method="POST", route="/_raft/transfer", status="200"}',
          values: "0+30x60",
        }
      - { series: 'kv_acknowledged_writes_total{job="kv", instance="a", node="0"}', values: "1+13x60" }
      - {
          series: 'http_requests_total{job="kv", instance="b", node="1", method="POST", route="/api/kv", status="201"}',
          values: "0+10x20 215+10x19 stale 0x20",
        }
      - {
          series: 'http_requests_total{job="kv", instance="b", node="1", method="PUT", route="/api/kv/:id", status="200"}',
          values: "0+10x40 stale 0x20",
        }
      - { series: 'kv_acknowledged_writes_total{job="kv", instance="b", node="1"}', values: "0+20x40 stale 0x20" }
    alert_rule_test:
      - { alertname: KvAcknowledgedUnaudited, eval_time: 20s, exp_alerts: [] }
      - { alertname: KvAcknowledgedUnaudited, eval_time: 22s, exp_alerts: [] }
      - alertname: KvAcknowledgedUnaudited
        eval_time: 23s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: b, node: "1" }
            exp_annotations:
              summary: Writes were acknowledged without a check that they are durable.
              description: "Writes that node 1 (b) acknowledged without counting them as committed: 5. KvAcknowledgedBeforeSync does not cover them. Look for a code path that responds before the entry is applied."
              measures: unaudited writes
              runbook_url: docs/runbooks/KvAcknowledgedUnaudited.md
              depends_on_speed: never
              dashboard_url: d/gameday-kv
              drill: kv/drills/misbehaviour
              stays: the difference is kept until the node restarts
      - { alertname: KvAcknowledgedUnaudited, eval_time: 50s, exp_alerts: [] }

  - name: KvDiskFull, from 21 s to 40 s on one node
    interval: 1s
    input_series:
      - { series: 'kv_disk_full{job="kv", instance="a", node="0"}', values: "0x20 1x19 0x20" }
      - { series: 'kv_disk_full{job="kv", instance="b", node="1"}', values: "0x60" }
    alert_rule_test:
      - { alertname: KvDiskFull, eval_time: 20s, exp_alerts: [] }
      - { alertname: KvDiskFull, eval_time: 22s, exp_alerts: [] }
      - alertname: KvDiskFull
        eval_time: 23s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: a, node: "0" }
            exp_annotations:
              summary: The disk of node 0 is full; it refuses writes.
              description: Node 0 (a) has no space left for its write-ahead log, and rejects writes with 507 STORAGE_FULL. Check kv_disk_free_bytes, and find what is filling the disk. The node recovers once there is space.
              runbook_url: docs/runbooks/KvDiskFull.md
              dashboard_url: d/gameday-kv
              drill: kv/drills/disk
      - { alertname: KvDiskFull, eval_time: 42s, exp_alerts: [] }

  - name: KvMetricsMissing, all nodes are gone from 20 s to 50 s; the links have the bases that are configured
    interval: 1s
    external_labels:
      { runbook_base: "https://git.example.org/gameday/", dashboard_base: "https://grafana.example.org/" }
    input_series:
      - { series: 'raft_term{job="kv", instance="a", node="0"}', values: "1x10 stale" }
      - { series: 'raft_term{job="kv", instance="b", node="1"}', values: "1x20 stale _x28 2x20" }
    alert_rule_test:
      - { alertname: KvMetricsMissing, eval_time: 19s, exp_alerts: [] }
      - { alertname: KvMetricsMissing, eval_time: 34s, exp_alerts: [] }
      - alertname: KvMetricsMissing
        eval_time: 35s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv }
            exp_annotations:
              summary: No kv node is exporting metrics.
              description: raft_term has been missing on all nodes for at least 10 s, so no other kv alert can fire. All nodes are down or unreachable. Check `up{job="kv"}`.
              runbook_url: https://git.example.org/gameday/docs/runbooks/KvMetricsMissing.md
              depends_on_speed: progress
              dashboard_url: https://grafana.example.org/d/gameday-kv
              drill: kv/drills/all-paused
      - { alertname: KvMetricsMissing, eval_time: 52s, exp_alerts: [] }
