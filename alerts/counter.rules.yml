# Rules for the counters over JetStream. A counter may be behind at some node for a moment, and must never forget or repeat: what takes too long is
# judged by objectives, what must not happen by its value.
groups:
  - name: counter_stream
    rules:
      - alert: CounterNatsAway
        expr: max by (job) (counter_stream_available{job="counter"}) == 0
        for: 5s
        labels: { severity: critical, route: page, system: counter }
        annotations:
          summary: No counter node can reach the stream, so counters cannot be updated.
          description: >-
            NATS is unreachable, JetStream is disabled, or the stream is gone. Reads still work. Check `reason` in /ready on any node,
            and the NATS server logs.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterNatsAway.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/nats-silent

      - alert: CounterOperationsWaiting
        expr: counter_publish_wait_seconds{job="counter"} > 3
        for: 2s
        labels: { severity: warning, route: page, system: counter }
        annotations:
          summary: Operations on node {{ $labels.node }} are stuck waiting for the stream.
          description: >-
            Node {{ $labels.node }} ({{ $labels.instance }}) has had no publish acknowledged for {{ $value | humanizeDuration }}. Its
            clients are waiting, or its journal is filling up. Check counter_buffered_operations and the node's connection to NATS.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterOperationsWaiting.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/nats-silent

      - alert: CounterPublishSlow
        expr: |
          histogram_quantile(0.95, sum by (job, le) (rate(counter_publish_duration_seconds_bucket{job="counter"}[10s])))
            > on () group_left () gameday_objective_publish_p95_seconds
        for: 5s
        labels: { severity: warning, route: ci, system: counter }
        annotations:
          summary: JetStream publish latency is above the objective.
          description: >-
            The p95 publish latency is {{ $value | humanizeDuration }}. It includes an fsync on the server and, in a cluster,
            replication to a majority.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterPublishSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/slow-links

      - alert: CounterConvergenceSlow
        expr: |
          histogram_quantile(0.99, sum by (job, le) (rate(counter_convergence_duration_seconds_bucket{job="counter"}[10s])))
            > on () group_left () gameday_objective_convergence_seconds
        for: 5s
        labels: { severity: warning, route: ci, system: counter }
        annotations:
          summary: Counter updates reach the other nodes later than the objective allows.
          description: >-
            The p99 delay from the stream to the other nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event
            loop lag, CPU usage and connection to NATS.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterConvergenceSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/slow-links

      - alert: CounterLagging
        # Uses the newest sequence that any node knows: a node that is cut off does not know how far behind it is.
        expr: |
          (max by (job) (counter_stream_last_sequence{job="counter"}) - on (job) group_right () counter_applied_sequence{job="counter"})
            > on (job) group_left () clamp_min(5 * max by (job) (rate(counter_applied_sequence{job="counter"}[10s])), 50)
        for: 3s
        labels: { severity: warning, route: ticket, system: counter }
        annotations:
          summary: Node {{ $labels.node }} is more than five seconds behind the stream.
          description: >-
            Node {{ $labels.node }} ({{ $labels.instance }}) is {{ $value | printf "%.0f" }} messages behind and serves stale values.
            Check its connection to NATS (counter_nats_connected) and its CPU usage.
          measures: messages behind
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterLagging.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/node-cut
          # Nodes are scraped at different moments, so a node is compared with what the others had before its scrape.
          export_expr: |
            (max by (job) (counter_stream_last_sequence{job="counter"} offset 1s) - on (job) group_right () counter_applied_sequence{job="counter"})
              > on (job) group_left () clamp_min(5 * max by (job) (rate(counter_applied_sequence{job="counter"}[10s])), 50)

  - name: counter_state
    rules:
      - alert: CounterDiverged
        # Every node hashes its state at the same messages. The hashes are compared only while all are of the same message.
        expr: |
          (max by (job) (counter_checkpoint_hash{job="counter"}) - min by (job) (counter_checkpoint_hash{job="counter"})) != 0
            and on (job)
          (max by (job) (counter_checkpoint_sequence{job="counter"}) == min by (job) (counter_checkpoint_sequence{job="counter"}))
        labels: { severity: critical, route: page, system: counter }
        annotations:
          summary: Nodes hold different counters, although they have applied the same messages.
          description: >-
            State hashes differ at the same sequence number. Compare state_hash and applied_sequence in /status on every node. Restart
            the one that differs: it then copies the state of the others.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterDiverged.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/misbehaviour
          stays: a wrong count stays in the node's state until the node is reset
          # Under load a checkpoint lasts 2 s, and scrapes that are further apart never see the same one. A long checkpoint lasts 5 min.
          export_expr: |
            (max by (job) (counter_checkpoint_hash{job="counter"}) - min by (job) (counter_checkpoint_hash{job="counter"})) != 0
              and on (job) max by (job) (counter_checkpoint_sequence{job="counter"}) == min by (job) (counter_checkpoint_sequence{job="counter"})
            or last_over_time((
              (max by (job) (counter_long_checkpoint_hash{job="counter"}) - min by (job) (counter_long_checkpoint_hash{job="counter"})) != 0
                and on (job) max by (job) (counter_long_checkpoint_sequence{job="counter"}) == min by (job) (counter_long_checkpoint_sequence{job="counter"})
            )[4s:])

      - alert: CounterMessageRefused
        expr: sum by (job, instance, node, reason) (counter_messages_refused_total{job="counter", reason=~"damaged|newer"}) > 0
        labels: { severity: critical, route: page, system: counter }
        annotations:
          summary: Node {{ $labels.node }} is skipping stream messages that it cannot read.
          description: >-
            Messages skipped by node {{ $labels.node }} ({{ $labels.instance }}): {{ $value | printf "%.0f" }} ({{ $labels.reason }}).
            The senders' next deltas restore the counts, but not the idempotency keys. Search the node's log for `left out`.
          measures: refused messages
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterMessageRefused.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/misbehaviour
          stays: the count is kept until the node restarts

      - alert: CounterCoreSlow
        expr: |
          min by (job) (counter_core_operations_per_second{job="counter"})
            < on () group_left () gameday_objective_core_per_second
        for: 2s
        labels: { severity: warning, route: ci, system: counter }
        annotations:
          summary: A node's in-memory increment rate is below the objective.
          description: >-
            The startup benchmark of 100,000 increments ran at {{ $value | humanize }} per second. It depends only on the CPU, so check
            what else is running on that machine.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterCoreSlow.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/slow-core
          stays: it is measured once, when the node starts

      - alert: CounterMetricsMissing
        expr: absent_over_time(counter_applied_sequence{job="counter"}[10s])
        for: 5s
        labels: { severity: critical, route: page, system: counter }
        annotations:
          summary: No counter node is exporting metrics.
          description: >-
            counter_applied_sequence has been missing on all nodes for at least 10 s, so no other counter alert can fire. All nodes are
            down or unreachable. Check `up{job="counter"}`.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterMetricsMissing.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
          drill: counter/drills/all-paused
