# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [etcd.rules.yml]
evaluation_interval: 1s

tests:
  - name: EtcdNoLeader, one member ends at 20 s and the others elect one within 2 s; at 40 s two of three are gone
    interval: 1s
    input_series:
      - { series: 'up{job="gameday", instance="g"}', values: "1x80" }
      - { series: 'up{job="etcd", node="0"}', values: "1x20 0x60" }
      - { series: 'up{job="etcd", node="1"}', values: "1x40 0x20 1x20" }
      - { series: 'up{job="etcd", node="2"}', values: "1x80" }
      - { series: 'etcd_server_has_leader{job="etcd", node="0"}', values: "1x20 stale" }
      - { series: 'etcd_server_has_leader{job="etcd", node="1"}', values: "1x20 0 0 1x17 stale _x19 0 1x20" }
      - { series: 'etcd_server_has_leader{job="etcd", node="2"}', values: "1x20 0 0 1x17 0x20 1x20" }
    alert_rule_test:
      - { alertname: EtcdNoLeader, eval_time: 15s, exp_alerts: [] }
      - { alertname: EtcdNoLeader, eval_time: 24s, exp_alerts: [] }
      - { alertname: EtcdNoLeader, eval_time: 45s, exp_alerts: [] }
      - alertname: EtcdNoLeader
        eval_time: 46s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: etcd }
            exp_annotations:
              summary: The cluster has no leader with a majority, so reads and writes fail.
              description: "Members that know a leader: 0. An election normally takes one to two seconds. Check how many members are up, and whether they reach each other's peer URLs."
              runbook_url: examples/etcd/runbooks/EtcdNoLeader.md
              dashboard_url: d/gameday-etcd
              drill: drills/no-majority
      - { alertname: EtcdNoLeader, eval_time: 70s, exp_alerts: [] }

  - name: EtcdLeaderFlapping, three changes between 31 s and 35 s
    interval: 1s
    input_series:
      - { series: 'etcd_server_leader_changes_seen_total{job="etcd", node="0"}', values: "1x30 2 2 3 3 4x50" }
      - { series: 'etcd_server_leader_changes_seen_total{job="etcd", node="1"}', values: "1x30 2 2 3 3 4x50" }
    alert_rule_test:
      - { alertname: EtcdLeaderFlapping, eval_time: 33s, exp_alerts: [] }
      - { alertname: EtcdLeaderFlapping, eval_time: 36s, exp_alerts: [] }
      - alertname: EtcdLeaderFlapping
        eval_time: 37s
        exp_alerts:
          - exp_labels: { severity: warning, route: page, system: etcd, job: etcd }
            exp_annotations:
              summary: The leader keeps changing.
              description: The leader changed about 3 times in 20 s, and each change blocks writes. Check fsync latency, round-trip times between members, and CPU usage.
              runbook_url: examples/etcd/runbooks/EtcdLeaderFlapping.md
              dashboard_url: d/gameday-etcd
              drill: drills/leader-moves
      - { alertname: EtcdLeaderFlapping, eval_time: 60s, exp_alerts: [] }

  - name: EtcdFsyncSlow, an objective of 50 ms; from 20 s to 40 s every second fsync takes 64 to 128 ms
    interval: 1s
    input_series:
      - { series: gameday_objective_write_p99_seconds, values: "0.05x80" }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="0.001"}',
          values: "0+10x20 205+5x19 310+10x40",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="0.064"}',
          values: "0+10x20 205+5x19 310+10x40",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="0.128"}',
          values: "0+10x80",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="+Inf"}',
          values: "0+10x80",
        }
    alert_rule_test:
      - { alertname: EtcdFsyncSlow, eval_time: 19s, exp_alerts: [] }
      - { alertname: EtcdFsyncSlow, eval_time: 25s, exp_alerts: [] }
      - alertname: EtcdFsyncSlow
        eval_time: 35s
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: etcd, instance: a, node: "0" }
            exp_annotations:
              summary: The disk of member 0 is slow to sync.
              description: The p99 fsync latency of the write-ahead log is 126.7ms, and a write waits for up to two fsyncs. Check what else is writing to that disk.
              runbook_url: examples/etcd/runbooks/EtcdFsyncSlow.md
              dashboard_url: d/gameday-etcd
              drill: drills/large-values
      - { alertname: EtcdFsyncSlow, eval_time: 60s, exp_alerts: [] }

  - name: EtcdFsyncSlow without an objective, as on call, is about 10 ms
    interval: 1s
    input_series:
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="0.008"}',
          values: "0x30",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="0.016"}',
          values: "0+10x30",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="a", node="0", le="+Inf"}',
          values: "0+10x30",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="b", node="1", le="0.008"}',
          values: "0+10x30",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="b", node="1", le="0.016"}',
          values: "0+10x30",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", instance="b", node="1", le="+Inf"}',
          values: "0+10x30",
        }
    promql_expr_test:
      - expr: ALERTS{alertname="EtcdFsyncSlow", alertstate="firing"}
        eval_time: 20s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="EtcdFsyncSlow", alertstate="firing", severity="warning", route="ticket", system="etcd", instance="a", node="0"}',
              value: 1,
            }

  - name: EtcdBackendQuotaLow, 64 MiB of which 80 % are used from 21 s on, and compacted and defragmented at 40 s
    interval: 1s
    input_series:
      - { series: 'etcd_server_quota_backend_bytes{job="etcd", instance="a", node="0"}', values: "67108864x60" }
      - {
          series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd", instance="a", node="0"}',
          values: "53687091x20 53687092x19 20480x20",
        }
    alert_rule_test:
      - { alertname: EtcdBackendQuotaLow, eval_time: 19s, exp_alerts: [] }
      - { alertname: EtcdBackendQuotaLow, eval_time: 22s, exp_alerts: [] }
      - alertname: EtcdBackendQuotaLow
        eval_time: 23s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: etcd, job: etcd, instance: a, node: "0" }
            exp_annotations:
              summary: The database of member 0 has nearly reached its quota.
              description: The database uses 80% of its quota. At the quota, all members reject writes (alarm NOSPACE) until you compact, defragment and disarm the alarm. Check what is writing, and when the history was last compacted.
              runbook_url: examples/etcd/runbooks/EtcdBackendQuotaLow.md
              dashboard_url: d/gameday-etcd
              drill: drills/large-values
              stays: a database file never shrinks by itself; somebody has to compact and defragment it
      - { alertname: EtcdBackendQuotaLow, eval_time: 45s, exp_alerts: [] }

  - name: EtcdMetricsMissing, nothing from 20 s to 45 s
    interval: 1s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd", node="0"}', values: "1x20 stale _x24 1x20" }
    alert_rule_test:
      - { alertname: EtcdMetricsMissing, eval_time: 20s, exp_alerts: [] }
      - { alertname: EtcdMetricsMissing, eval_time: 34s, exp_alerts: [] }
      - alertname: EtcdMetricsMissing
        eval_time: 36s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: etcd, job: etcd }
            exp_annotations:
              summary: No etcd member is exporting metrics.
              description: etcd_server_has_leader has been missing on all members for at least 10 s, so no other etcd alert can fire. All members are down or unreachable. Check `up{job="etcd"}`.
              runbook_url: examples/etcd/runbooks/EtcdMetricsMissing.md
              dashboard_url: d/gameday-etcd
              drill: drills/all-paused
      - { alertname: EtcdMetricsMissing, eval_time: 50s, exp_alerts: [] }
