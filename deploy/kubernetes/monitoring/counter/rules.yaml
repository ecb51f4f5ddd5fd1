# Made by: gameday rules export --format prometheusrule --scenario counter/game-day --scrape-interval 1s
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gameday-counter
spec:
  groups:
    - name: counter_stream
      interval: 1s
      rules:
        - alert: CounterNatsAway
          expr: max by (job) (counter_stream_available{job="counter"}) == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: counter
          annotations:
            summary: No counter node can reach the stream, so counters cannot be updated.
            description: NATS is unreachable, JetStream is disabled, or the stream is gone. Reads still work. Check `reason` in /ready on any node, and the NATS server logs.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterNatsAway.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterOperationsWaiting
          expr: counter_publish_wait_seconds{job="counter"} > 3
          for: 2s
          labels:
            severity: warning
            route: page
            system: counter
          annotations:
            summary: Operations on node {{ $labels.node }} are stuck waiting for the stream.
            description: Node {{ $labels.node }} ({{ $labels.instance }}) has had no publish acknowledged for {{ $value | humanizeDuration }}. Its clients are waiting, or its journal is filling up. Check counter_buffered_operations and the node's connection to NATS.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterOperationsWaiting.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterPublishSlow
          expr: |-
            histogram_quantile(0.95, sum by (job, le) (rate(counter_publish_duration_seconds_bucket{job="counter"}[10s])))
              > 0.05
          for: 5s
          labels:
            severity: warning
            route: ci
            system: counter
          annotations:
            summary: JetStream publish latency is above the objective.
            description: The p95 publish latency is {{ $value | humanizeDuration }}. It includes an fsync on the server and, in a cluster, replication to a majority.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterPublishSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterConvergenceSlow
          expr: |-
            histogram_quantile(0.99, sum by (job, le) (rate(counter_convergence_duration_seconds_bucket{job="counter"}[10s])))
              > 2
          for: 5s
          labels:
            severity: warning
            route: ci
            system: counter
          annotations:
            summary: Counter updates reach the other nodes later than the objective allows.
            description: The p99 delay from the stream to the other nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU usage and connection to NATS.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterConvergenceSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterLagging
          expr: |-
            (max by (job) (counter_stream_last_sequence{job="counter"}) - on (job) group_right () counter_applied_sequence{job="counter"})
              > on (job) group_left () clamp_min(5 * max by (job) (rate(counter_applied_sequence{job="counter"}[10s])), 50)
          for: 3s
          labels:
            severity: warning
            route: ticket
            system: counter
          annotations:
            summary: Node {{ $labels.node }} is more than five seconds behind the stream.
            description: Node {{ $labels.node }} ({{ $labels.instance }}) is {{ $value | printf "%.0f" }} messages behind and serves stale values. Check its connection to NATS (counter_nats_connected) and its CPU usage.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterLagging.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
    - name: counter_state
      interval: 1s
      rules:
        - alert: CounterDiverged
          expr: |-
            (max by (job) (counter_checkpoint_hash{job="counter"}) - min by (job) (counter_checkpoint_hash{job="counter"})) != 0
              and on (job)
            (max by (job) (counter_checkpoint_sequence{job="counter"}) == min by (job) (counter_checkpoint_sequence{job="counter"}))
          labels:
            severity: critical
            route: page
            system: counter
          annotations:
            summary: Nodes hold different counters, although they have applied the same messages.
            description: "State hashes differ at the same sequence number. Compare state_hash and applied_sequence in /status on every node. Restart the one that differs: it then copies the state of the others."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterDiverged.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterMessageRefused
          expr: sum by (job, instance, node, reason) (counter_messages_refused_total{job="counter", reason=~"damaged|newer"}) > 0
          labels:
            severity: critical
            route: page
            system: counter
          annotations:
            summary: Node {{ $labels.node }} is skipping stream messages that it cannot read.
            description: "Messages skipped by node {{ $labels.node }} ({{ $labels.instance }}): {{ $value | printf \"%.0f\" }} ({{ $labels.reason }}). The senders' next deltas restore the counts, but not the idempotency keys. Search the node's log for `left out`."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterMessageRefused.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterCoreSlow
          expr: |-
            min by (job) (counter_core_operations_per_second{job="counter"})
              < 10000
          for: 2s
          labels:
            severity: warning
            route: ci
            system: counter
          annotations:
            summary: A node's in-memory increment rate is below the objective.
            description: The startup benchmark of 100,000 increments ran at {{ $value | humanize }} per second. It depends only on the CPU, so check what else is running on that machine.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterCoreSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
        - alert: CounterMetricsMissing
          expr: absent_over_time(counter_applied_sequence{job="counter"}[10s])
          for: 5s
          labels:
            severity: critical
            route: page
            system: counter
          annotations:
            summary: No counter node is exporting metrics.
            description: counter_applied_sequence has been missing on all nodes for at least 10 s, so no other counter alert can fire. All nodes are down or unreachable. Check `up{job="counter"}`.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CounterMetricsMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-counter"
    - name: counter_indicators
      interval: 1s
      rules:
        - record: job:counter_operations:success_ratio10s
          expr: |-
            sum by (job) (rate(counter_operations_total{job="counter", outcome=~"counted|repeated"}[10s]))
              / sum by (job) (rate(counter_operations_total{job="counter"}[10s]))
        - record: job:counter_delta_operations:mean10s
          expr: |-
            sum by (job) (rate(counter_delta_operations_sum{job="counter"}[10s]))
              / sum by (job) (rate(counter_delta_operations_count{job="counter"}[10s]))
    - name: cluster_nodes
      interval: 1s
      rules:
        - record: job:cluster_targets:count
          expr: count by (job) (up{job="counter"})
        - record: job:cluster_targets:median10m
          expr: floor(quantile_over_time(0.5, job:cluster_targets:count{job="counter"}[10m]))
        - record: job:cluster_targets:expected
          expr: max_over_time(job:cluster_targets:median10m{job="counter"}[1d])
        - alert: ClusterNodeDown
          expr: up{job="counter"} == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: counter
            cause: unreachable
          annotations:
            summary: A node of {{ $labels.job }} does not answer at {{ $labels.instance }}.
            description: Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, so the cluster has less redundancy. Check whether its process is running, and read the end of its log.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=counter"
        - alert: ClusterNodeDown
          expr: |-
            job:cluster_targets:expected{job="counter"}
              - (job:cluster_targets:count{job="counter"} or 0 * job:cluster_targets:expected{job="counter"}) > 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: counter
            cause: vanished
          annotations:
            summary: A node of {{ $labels.job }} has vanished from service discovery.
            description: "Nodes missing from Prometheus' targets: {{ $value | printf \"%.0f\" }}. A pod was deleted or cannot be scheduled, or a target was removed. Check which `up` series have ended."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=counter"
