# Made by: gameday rules export --format prometheusrule --scenario kv/leader-kill --scrape-interval 1s
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gameday-kv
spec:
  groups:
    - name: kv_consensus
      interval: 1s
      rules:
        - alert: KvNoLeader
          expr: (sum(raft_has_leader{job="kv"}) or vector(0)) <= on () (count(up{job="kv"}) / 2)
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: The cluster has no leader with a majority, so reads and writes fail.
            description: 'Nodes that know a leader: {{ $value | printf "%.0f" }}. An election normally takes about a second. Check how many nodes are up, whether they reach each other on the peer ports, and raft_elections_started_total.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvNoLeader.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvLeaderFlapping
          expr: max by (job) (increase(raft_leader_changes_total{job="kv"}[20s])) >= 3
          for: 2s
          labels:
            severity: warning
            route: page
            system: kv
          annotations:
            summary: The leader keeps changing.
            description: The leader changed about {{ $value | printf "%.0f" }} times in 20 s, and each change blocks writes for about a second. Check raft_step_downs_total by reason, the leader's event loop lag, and fsync latency.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvLeaderFlapping.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvFollowerLagging
          expr: |-
            max by (peer) (raft_follower_lag_entries{job="kv"})
              > on () group_left () clamp_min(5 * sum(rate(raft_proposals_total{job="kv", outcome="committed"}[10s])), 100)
          for: 5s
          labels:
            severity: warning
            route: ticket
            system: kv
          annotations:
            summary: Follower {{ $labels.peer }} is more than five seconds behind the leader.
            description: It is {{ $value | printf "%.0f" }} entries behind. If another node fails, the cluster may lose its majority. /_raft/sync-status shows the follower's state and the time since the last contact.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFollowerLagging.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvDiverged
          expr: kv_state_divergence_total{job="kv"} > 0
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: Two nodes hold different data at the same log index.
            description: 'Checkpoints at which node {{ $labels.node }} ({{ $labels.instance }}) differed from a peer: {{ $value | printf "%.0f" }}. Compare state_hash and checkpoint in /status on every node to find the one that differs.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDiverged.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvDivergenceUnchecked
          expr: |-
            (sum(rate(kv_acknowledged_writes_total{job="kv"}[10s])) > 0)
              unless on () (sum(rate(kv_state_checkpoints_compared_total{job="kv"}[10s])) > 0)
          for: 10s
          labels:
            severity: warning
            route: ticket
            system: kv
          annotations:
            summary: Nodes accept writes, but have stopped comparing their states.
            description: The cluster takes {{ $value | printf "%.1f" }} writes per second and compares no checkpoints, so divergence would go unnoticed. Check kv_state_checkpoint_index on each node, and whether peers reach each other.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDivergenceUnchecked.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
    - name: kv_storage
      interval: 1s
      rules:
        - alert: KvFsyncSlow
          expr: |-
            histogram_quantile(0.99, sum by (instance, node, le) (rate(kv_wal_fsync_duration_seconds_bucket{job="kv"}[10s])))
              > (0.05 / 2)
          for: 10s
          labels:
            severity: warning
            route: ticket
            system: kv
          annotations:
            summary: The disk of node {{ $labels.node }} is slow to sync.
            description: The p99 fsync latency is {{ $value | humanizeDuration }}, and a write waits for up to two fsyncs. Check what else is writing to that disk.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvFsyncMissing
          expr: |-
            (sum(rate(kv_acknowledged_writes_total{job="kv"}[10s])) > 0)
              and on ()
            ((count(rate(kv_wal_fsync_duration_seconds_count{job="kv"}[10s]) > 0) or vector(0)) <= on () (count(up{job="kv"}) / 2))
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: Writes are acknowledged without being synced on a majority of the nodes.
            description: '{{ $value | printf "%.1f" }} writes per second are acknowledged, but fewer than a majority of the nodes complete any fsync. A power failure would lose them. Check kv_wal_fsync_duration_seconds_count and kv_wal_bytes_written_total on each node.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvFsyncSkipped
          expr: (kv_wal_records_per_fsync_count{job="kv"} - kv_wal_fsync_duration_seconds_count{job="kv"}) > 0
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: A node reports writes as durable without syncing them.
            description: "Log writes that node {{ $labels.node }} ({{ $labels.instance }}) reported as durable without an fdatasync: {{ $value | printf \"%.0f\" }}. They count towards a majority, but a power failure would lose them. Compare the node's kv_wal_records_per_fsync_count with its kv_wal_fsync_duration_seconds_count."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncSkipped.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvFsyncImplausible
          expr: |-
            rate(kv_wal_fsync_duration_seconds_sum{job="kv"}[10s]) / rate(kv_wal_fsync_duration_seconds_count{job="kv"}[10s])
              < 0.000005
            or histogram_quantile(0.5, rate(kv_wal_fsync_duration_seconds_bucket{job="kv"}[10s])) < 0.000005
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: A node's fsyncs are too fast to be real.
            description: An fsync on node {{ $labels.node }} ({{ $labels.instance }}) takes {{ $value | humanizeDuration }} on average. That is faster than a system call, so the node is not syncing, and a power failure would lose acknowledged writes. Confirm it with strace.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncImplausible.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvAcknowledgedBeforeSync
          expr: kv_acknowledged_before_sync_total{job="kv"} > 0
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: A write was acknowledged before it was on disk.
            description: 'Writes that node {{ $labels.node }} ({{ $labels.instance }}) acknowledged before their log entry was synced: {{ $value | printf "%.0f" }}. This is a bug in the node, not a disk problem. Keep the logs and the data directory.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvAcknowledgedBeforeSync.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvAcknowledgedUnaudited
          expr: |-
            (sum by (job, instance, node) (http_requests_total{job="kv", route=~"/api/kv(/:id)?", method=~"POST|PUT|DELETE", status=~"2.."})
              - on (job, instance, node) kv_acknowledged_writes_total{job="kv"}) > 0
          for: 2s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: Writes were acknowledged without a check that they are durable.
            description: 'Writes that node {{ $labels.node }} ({{ $labels.instance }}) acknowledged without counting them as committed: {{ $value | printf "%.0f" }}. KvAcknowledgedBeforeSync does not cover them. Look for a code path that responds before the entry is applied.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvAcknowledgedUnaudited.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvDiskFull
          expr: kv_disk_full{job="kv"} == 1
          for: 2s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: The disk of node {{ $labels.node }} is full; it refuses writes.
            description: Node {{ $labels.node }} ({{ $labels.instance }}) has no space left for its write-ahead log, and rejects writes with 507 STORAGE_FULL. Check kv_disk_free_bytes, and find what is filling the disk. The node recovers once there is space.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDiskFull.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
        - alert: KvMetricsMissing
          expr: absent_over_time(raft_term{job="kv"}[10s])
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
          annotations:
            summary: No kv node is exporting metrics.
            description: raft_term has been missing on all nodes for at least 10 s, so no other kv alert can fire. All nodes are down or unreachable. Check `up{job="kv"}`.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvMetricsMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
    - name: slo_burn_rate
      interval: 30s
      rules:
        - record: slo:request_errors:ratio_rate5m
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[5m])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[5m]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[5m]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate1h
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[1h])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[1h]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[1h]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate30m
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[30m])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[30m]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[30m]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate6h
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[6h])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[6h]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[6h]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate2h
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[2h])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[2h]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[2h]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate1d
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[1d])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[1d]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[1d]))
          labels:
            slo: kv-server
            system: kv
        - record: slo:request_errors:ratio_rate3d
          expr: (sum(rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[3d])) or 0 * sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[3d]))) / sum(rate(http_requests_total{job="kv", route=~"/api/kv.*"}[3d]))
          labels:
            slo: kv-server
            system: kv
        - alert: ErrorBudgetBurn1h
          expr: slo:request_errors:ratio_rate1h > (14.4 * (1 - 0.999)) and slo:request_errors:ratio_rate5m > (14.4 * (1 - 0.999))
          for: 2m
          labels:
            severity: critical
            route: page
          annotations:
            summary: "{{ $labels.slo }} is burning its error budget 14.4 times too fast."
            description: "{{ $value | humanizePercentage }} of the requests failed in the last 1h, and the error rate of the last 5m is still too high. At this rate, 1h uses at least 2 % of the 30-day budget. Check when it began and what changed then."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ErrorBudgetBurn1h.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
        - alert: ErrorBudgetBurn6h
          expr: slo:request_errors:ratio_rate6h > (6 * (1 - 0.999)) and slo:request_errors:ratio_rate30m > (6 * (1 - 0.999))
          for: 15m
          labels:
            severity: critical
            route: page
          annotations:
            summary: "{{ $labels.slo }} is burning its error budget 6 times too fast."
            description: "{{ $value | humanizePercentage }} of the requests failed in the last 6h, and the error rate of the last 30m is still too high. At this rate, 6h uses at least 5 % of the 30-day budget. Check when it began and what changed then."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ErrorBudgetBurn6h.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
        - alert: ErrorBudgetBurn1d
          expr: slo:request_errors:ratio_rate1d > (3 * (1 - 0.999)) and slo:request_errors:ratio_rate2h > (3 * (1 - 0.999))
          for: 1h
          labels:
            severity: warning
            route: ticket
          annotations:
            summary: "{{ $labels.slo }} is burning its error budget 3 times too fast."
            description: "{{ $value | humanizePercentage }} of the requests failed in the last 1d, and the error rate of the last 2h is still too high. At this rate, 1d uses at least 10 % of the 30-day budget. Check when it began and what changed then."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ErrorBudgetBurn1d.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
        - alert: ErrorBudgetBurn3d
          expr: slo:request_errors:ratio_rate3d > (1 * (1 - 0.999)) and slo:request_errors:ratio_rate6h > (1 * (1 - 0.999))
          for: 3h
          labels:
            severity: warning
            route: ticket
          annotations:
            summary: "{{ $labels.slo }} is burning its error budget too fast."
            description: "{{ $value | humanizePercentage }} of the requests failed in the last 3d, and the error rate of the last 6h is still too high. At this rate, 3d uses at least 10 % of the 30-day budget. Check when it began and what changed then."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ErrorBudgetBurn3d.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
    - name: kv_indicators
      interval: 1s
      rules:
        - record: job:http_requests:success_ratio10s
          expr: |-
            1 - (sum by (job) (rate(http_requests_total{job="kv", route=~"/api/kv.*", status=~"5.."}[10s]))
                 or 0 * sum by (job) (rate(http_requests_total{job="kv", route=~"/api/kv.*"}[10s])))
              / sum by (job) (rate(http_requests_total{job="kv", route=~"/api/kv.*"}[10s]))
        - record: job:raft_leaderless:ratio10s
          expr: avg by (job) (rate(raft_leaderless_seconds_total{job="kv"}[10s]))
    - name: cluster_nodes
      interval: 1s
      rules:
        - record: job:cluster_targets:count
          expr: count by (job) (up{job="kv"})
        - record: job:cluster_targets:median10m
          expr: floor(quantile_over_time(0.5, job:cluster_targets:count{job="kv"}[10m]))
        - record: job:cluster_targets:expected
          expr: max_over_time(job:cluster_targets:median10m{job="kv"}[1d])
        - alert: ClusterNodeDown
          expr: up{job="kv"} == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
            cause: unreachable
          annotations:
            summary: A node of {{ $labels.job }} does not answer at {{ $labels.instance }}.
            description: Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, so the cluster has less redundancy. Check whether its process is running, and read the end of its log.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=kv"
        - alert: ClusterNodeDown
          expr: |-
            job:cluster_targets:expected{job="kv"}
              - (job:cluster_targets:count{job="kv"} or 0 * job:cluster_targets:expected{job="kv"}) > 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: kv
            cause: vanished
          annotations:
            summary: A node of {{ $labels.job }} has vanished from service discovery.
            description: "Nodes missing from Prometheus' targets: {{ $value | printf \"%.0f\" }}. A pod was deleted or cannot be scheduled, or a target was removed. Check which `up` series have ended."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=kv"
