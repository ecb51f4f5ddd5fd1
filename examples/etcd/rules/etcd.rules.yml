# Rules for etcd, on the metrics that it exports itself: https://etcd.io/docs/v3.6/metrics/. Ranges are short, because failures and
# recoveries last seconds. What clients and checkers measure (availability, latency, linearizability, lost writes, states that
# differ) is judged by the shared rules, which every run has.
groups:
  - name: etcd
    rules:
      - alert: EtcdNoLeader
        expr: (sum(etcd_server_has_leader{job="etcd"}) or vector(0)) <= on () (count(up{job="etcd"}) / 2)
        for: 5s
        labels: { severity: critical, route: page, system: etcd }
        annotations:
          summary: The cluster has no leader with a majority, so reads and writes fail.
          description: >-
            Members that know a leader: {{ $value | printf "%.0f" }}. An election normally takes one to two seconds. Check how many
            members are up, and whether they reach each other's peer URLs.
          runbook_url: "{{ $externalLabels.runbook_base }}examples/etcd/runbooks/EtcdNoLeader.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-etcd"
          drill: drills/no-majority

      - alert: EtcdLeaderFlapping
        expr: max by (job) (increase(etcd_server_leader_changes_seen_total{job="etcd"}[20s])) >= 3
        for: 2s
        labels: { severity: warning, route: page, system: etcd }
        annotations:
          summary: The leader keeps changing.
          description: >-
            The leader changed about {{ $value | printf "%.0f" }} times in 20 s, and each change blocks writes. Check fsync latency,
            round-trip times between members, and CPU usage.
          runbook_url: "{{ $externalLabels.runbook_base }}examples/etcd/runbooks/EtcdLeaderFlapping.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-etcd"
          drill: drills/leader-moves

      - alert: EtcdFsyncSlow
        # A write waits for the fsync under way and for its own: beyond half of the write objective it cannot be met. Where there is no
        # objective, 10 ms, which is what etcd's documentation asks of a disk (its own warning comes at 1 s). Buckets are 1, 2, 4, 8 … ms wide.
        expr: |
          histogram_quantile(0.99, sum by (instance, node, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd"}[10s])))
            > on () group_left () ((gameday_objective_write_p99_seconds / 2) or on () vector(0.01))
        for: 5s
        labels: { severity: warning, route: ticket, system: etcd }
        annotations:
          summary: The disk of member {{ $labels.node }} is slow to sync.
          description: >-
            The p99 fsync latency of the write-ahead log is {{ $value | humanizeDuration }}, and a write waits for up to two fsyncs.
            Check what else is writing to that disk.
          runbook_url: "{{ $externalLabels.runbook_base }}examples/etcd/runbooks/EtcdFsyncSlow.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-etcd"
          drill: drills/large-values

      - alert: EtcdBackendQuotaLow
        expr: |
          etcd_mvcc_db_total_size_in_bytes{job="etcd"} / etcd_server_quota_backend_bytes{job="etcd"} > 0.8
        for: 2s
        labels: { severity: critical, route: page, system: etcd }
        annotations:
          summary: The database of member {{ $labels.node }} has nearly reached its quota.
          description: >-
            The database uses {{ $value | humanizePercentage }} of its quota. At the quota, all members reject writes (alarm NOSPACE)
            until you compact, defragment and disarm the alarm. Check what is writing, and when the history was last compacted.
          runbook_url: "{{ $externalLabels.runbook_base }}examples/etcd/runbooks/EtcdBackendQuotaLow.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-etcd"
          drill: drills/large-values
          stays: a database file never shrinks by itself; somebody has to compact and defragment it

      - alert: EtcdMetricsMissing
        expr: absent_over_time(etcd_server_has_leader{job="etcd"}[10s])
        for: 5s
        labels: { severity: critical, route: page, system: etcd }
        annotations:
          summary: No etcd member is exporting metrics.
          description: >-
            etcd_server_has_leader has been missing on all members for at least 10 s, so no other etcd alert can fire. All members are
            down or unreachable. Check `up{job="etcd"}`.
          runbook_url: "{{ $externalLabels.runbook_base }}examples/etcd/runbooks/EtcdMetricsMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-etcd"
          drill: drills/all-paused
