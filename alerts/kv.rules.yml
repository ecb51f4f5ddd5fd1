# Rules for the replicated key-value store. Ranges are short, because failures and recoveries last seconds; `for` is longer than
# a healthy leader election (about a second, in which writes wait) leaves its traces in a range. Counters that count violations of
# safety are judged by their value: one is enough, and a rate would forget it.
groups:
  - name: kv_consensus
    rules:
      - alert: KvNoLeader
        expr: (sum(raft_has_leader{job="kv"}) or vector(0)) <= on () (count(up{job="kv"}) / 2)
        for: 5s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: The cluster has no leader with a majority, so reads and writes fail.
          description: >-
            Nodes that know a leader: {{ $value | printf "%.0f" }}. An election normally takes about a second. Check how many nodes are
            up, whether they reach each other on the peer ports, and raft_elections_started_total.
          measures: nodes that know a leader
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvNoLeader.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/no-majority

      - alert: KvLeaderFlapping
        expr: max by (job) (increase(raft_leader_changes_total{job="kv"}[20s])) >= 3
        for: 2s
        labels: { severity: warning, route: page, system: kv }
        annotations:
          summary: The leader keeps changing.
          description: >-
            The leader changed about {{ $value | printf "%.0f" }} times in 20 s, and each change blocks writes for about a second. Check
            raft_step_downs_total by reason, the leader's event loop lag, and fsync latency.
          measures: changes of leader
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvLeaderFlapping.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/leader-flapping

      - alert: KvFollowerLagging
        # Five seconds of writes at the present rate, and never fewer than 100 entries: an idle or a fast cluster needs no other number.
        expr: |
          max by (peer) (raft_follower_lag_entries{job="kv"})
            > on () group_left () clamp_min(5 * sum(rate(raft_proposals_total{job="kv", outcome="committed"}[10s])), 100)
        for: 5s
        labels: { severity: warning, route: ticket, system: kv }
        annotations:
          summary: Follower {{ $labels.peer }} is more than five seconds behind the leader.
          description: >-
            It is {{ $value | printf "%.0f" }} entries behind. If another node fails, the cluster may lose its majority.
            /_raft/sync-status shows the follower's state and the time since the last contact.
          measures: entries behind
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFollowerLagging.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/follower-paused

      - alert: KvDiverged
        expr: kv_state_divergence_total{job="kv"} > 0
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: Two nodes hold different data at the same log index.
          description: >-
            Checkpoints at which node {{ $labels.node }} ({{ $labels.instance }}) differed from a peer: {{ $value | printf "%.0f" }}.
            Compare state_hash and checkpoint in /status on every node to find the one that differs.
          measures: checkpoints that differ
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDiverged.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/misbehaviour
          stays: one violation is enough; the count is kept until the node restarts

      - alert: KvDivergenceUnchecked
        expr: |
          (sum(rate(kv_acknowledged_writes_total{job="kv"}[10s])) > 0)
            unless on () (sum(rate(kv_state_checkpoints_compared_total{job="kv"}[10s])) > 0)
        for: 10s
        labels: { severity: warning, route: ticket, system: kv }
        annotations:
          summary: Nodes accept writes, but have stopped comparing their states.
          description: >-
            The cluster takes {{ $value | printf "%.1f" }} writes per second and compares no checkpoints, so divergence would go
            unnoticed. Check kv_state_checkpoint_index on each node, and whether peers reach each other.
          measures: acknowledged writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDivergenceUnchecked.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/misbehaviour

  - name: kv_storage
    rules:
      - alert: KvFsyncSlow
        # A write waits for up to two fsyncs, the one under way and its own: beyond half of the write objective it cannot be met.
        expr: |
          histogram_quantile(0.99, sum by (instance, node, le) (rate(kv_wal_fsync_duration_seconds_bucket{job="kv"}[10s])))
            > on () group_left () (gameday_objective_write_p99_seconds / 2)
        for: 10s
        labels: { severity: warning, route: ticket, system: kv }
        annotations:
          summary: The disk of node {{ $labels.node }} is slow to sync.
          description: >-
            The p99 fsync latency is {{ $value | humanizeDuration }}, and a write waits for up to two fsyncs. Check what else is writing
            to that disk.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/disk

      - alert: KvFsyncMissing
        expr: |
          (sum(rate(kv_acknowledged_writes_total{job="kv"}[10s])) > 0)
            and on ()
          ((count(rate(kv_wal_fsync_duration_seconds_count{job="kv"}[10s]) > 0) or vector(0)) <= on () (count(up{job="kv"}) / 2))
        for: 5s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: Writes are acknowledged without being synced on a majority of the nodes.
          description: >-
            {{ $value | printf "%.1f" }} writes per second are acknowledged, but fewer than a majority of the nodes complete any fsync.
            A power failure would lose them. Check kv_wal_fsync_duration_seconds_count and kv_wal_bytes_written_total on each node.
          measures: acknowledged writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncMissing.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/lying-fsync

      - alert: KvFsyncSkipped
        # Two independent counts: the log counts the writes that it reports durable, the disk the fdatasyncs that have returned. Each of the
        # former takes one of the latter, so the difference is never above 0, whatever the load and however short the time.
        expr: (kv_wal_records_per_fsync_count{job="kv"} - kv_wal_fsync_duration_seconds_count{job="kv"}) > 0
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: A node reports writes as durable without syncing them.
          description: >-
            Log writes that node {{ $labels.node }} ({{ $labels.instance }}) reported as durable without an fdatasync:
            {{ $value | printf "%.0f" }}. They count towards a majority, but a power failure would lose them. Compare the node's
            kv_wal_records_per_fsync_count with its kv_wal_fsync_duration_seconds_count.
          measures: writes without an fsync
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncSkipped.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/lying-fsync
          stays: the difference is kept until the node restarts

      - alert: KvFsyncImplausible
        # A call on libuv's thread pool and back takes 5 µs at the very least and 43 µs in the median, in memory (tmpfs), where
        # nothing is written at all. On a busy machine a single interruption spoils the mean, but not the median. The mean is for nodes of
        # earlier releases, which have no bucket at 5 µs.
        expr: |
          rate(kv_wal_fsync_duration_seconds_sum{job="kv"}[10s]) / rate(kv_wal_fsync_duration_seconds_count{job="kv"}[10s])
            < 0.000005
          or histogram_quantile(0.5, rate(kv_wal_fsync_duration_seconds_bucket{job="kv"}[10s])) < 0.000005
        for: 5s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: A node's fsyncs are too fast to be real.
          description: >-
            An fsync on node {{ $labels.node }} ({{ $labels.instance }}) takes {{ $value | humanizeDuration }} on average. That is
            faster than a system call, so the node is not syncing, and a power failure would lose acknowledged writes. Confirm it with
            strace.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvFsyncImplausible.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/lying-fsync

      - alert: KvAcknowledgedBeforeSync
        expr: kv_acknowledged_before_sync_total{job="kv"} > 0
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: A write was acknowledged before it was on disk.
          description: >-
            Writes that node {{ $labels.node }} ({{ $labels.instance }}) acknowledged before their log entry was synced:
            {{ $value | printf "%.0f" }}. This is a bug in the node, not a disk problem. Keep the logs and the data directory.
          measures: writes acknowledged before their fsync
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvAcknowledgedBeforeSync.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/misbehaviour
          stays: one violation is enough; the count is kept until the node restarts

      - alert: KvAcknowledgedUnaudited
        # Two independent counts: the HTTP layer counts the answers, the driver the writes that passed its check of durability. Each write is
        # counted there before it is answered, so the difference is never above 0, except between two halves of one scrape.
        expr: |
          (sum by (job, instance, node) (http_requests_total{job="kv", route=~"/api/kv(/:id)?", method=~"POST|PUT|DELETE", status=~"2.."})
            - on (job, instance, node) kv_acknowledged_writes_total{job="kv"}) > 0
        for: 2s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: Writes were acknowledged without a check that they are durable.
          description: >-
            Writes that node {{ $labels.node }} ({{ $labels.instance }}) acknowledged without counting them as committed:
            {{ $value | printf "%.0f" }}. KvAcknowledgedBeforeSync does not cover them. Look for a code path that responds before the
            entry is applied.
          measures: unaudited writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvAcknowledgedUnaudited.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/misbehaviour
          stays: the difference is kept until the node restarts

      - alert: KvDiskFull
        expr: kv_disk_full{job="kv"} == 1
        for: 2s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: The disk of node {{ $labels.node }} is full; it refuses writes.
          description: >-
            Node {{ $labels.node }} ({{ $labels.instance }}) has no space left for its write-ahead log, and rejects writes with 507
            STORAGE_FULL. Check kv_disk_free_bytes, and find what is filling the disk. The node recovers once there is space.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvDiskFull.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/disk

      - alert: KvMetricsMissing
        expr: absent_over_time(raft_term{job="kv"}[10s])
        for: 5s
        labels: { severity: critical, route: page, system: kv }
        annotations:
          summary: No kv node is exporting metrics.
          description: >-
            raft_term has been missing on all nodes for at least 10 s, so no other kv alert can fire. All nodes are down or unreachable.
            Check `up{job="kv"}`.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/KvMetricsMissing.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-kv"
          drill: kv/drills/all-paused
