# Each alert: silent while healthy, silent right before its `for` has passed, firing after it, silent once resolved.
rule_files:
  - ../counter.rules.yml
evaluation_interval: 1s
tests:
  - name: CounterNatsAway, the stream is gone from 20 s on and comes back at 40 s
    interval: 1s
    input_series:
      - series: counter_stream_available{job="counter", instance="a:1", node="0"}
        values: 1x20 0x20 1x20
      - series: counter_stream_available{job="counter", instance="b:1", node="1"}
        values: 1x20 0x20 1x20
    alert_rule_test:
      - alertname: CounterNatsAway
        eval_time: 20s
        exp_alerts: []
      - alertname: CounterNatsAway
        eval_time: 25s
        exp_alerts: []
      - alertname: CounterNatsAway
        eval_time: 26s
        exp_alerts:
          - exp_labels:
              job: counter
              route: page
              severity: critical
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: NATS is unreachable, JetStream is disabled, or the stream is gone. Reads still work. Check `reason` in /ready on any node, and the NATS server logs.
              drill: counter/drills/nats-silent
              runbook_url: docs/runbooks/CounterNatsAway.md
              depends_on_speed: progress
              summary: No counter node can reach the stream, so counters cannot be updated.
      - alertname: CounterNatsAway
        eval_time: 42s
        exp_alerts: []
  - name: CounterNatsAway, one node is cut off and the other is not
    interval: 1s
    input_series:
      - series: counter_stream_available{job="counter", instance="a:1", node="0"}
        values: 1x60
      - series: counter_stream_available{job="counter", instance="b:1", node="1"}
        values: 1x20 0x40
    alert_rule_test:
      - alertname: CounterNatsAway
        eval_time: 50s
        exp_alerts: []
  - name: CounterOperationsWaiting, a delta waits from 10 s on
    interval: 1s
    input_series:
      - series: counter_publish_wait_seconds{job="counter", instance="a:1", node="0"}
        values: 0x10 1+1x10 0x20
    alert_rule_test:
      - alertname: CounterOperationsWaiting
        eval_time: 10s
        exp_alerts: []
      - alertname: CounterOperationsWaiting
        eval_time: 15s
        exp_alerts: []
      - alertname: CounterOperationsWaiting
        eval_time: 16s
        exp_alerts:
          - exp_labels:
              instance: a:1
              job: counter
              node: "0"
              route: page
              severity: warning
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: Node 0 (a:1) has had no publish acknowledged for 6s. Its clients are waiting, or its journal is filling up. Check counter_buffered_operations and the node's connection to NATS.
              drill: counter/drills/nats-silent
              runbook_url: docs/runbooks/CounterOperationsWaiting.md
              depends_on_speed: latency
              summary: Operations on node 0 are stuck waiting for the stream.
      - alertname: CounterOperationsWaiting
        eval_time: 25s
        exp_alerts: []
  - name: CounterPublishSlow, everything takes 50 to 100 ms
    interval: 1s
    input_series:
      - series: gameday_objective_publish_p95_seconds
        values: 0.05x60
      - series: counter_publish_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="0.05"}
        values: "0x60"
      - series: counter_publish_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="0.1"}
        values: 0+10x60
      - series: counter_publish_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: CounterPublishSlow
        eval_time: 5s
        exp_alerts: []
      - alertname: CounterPublishSlow
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              job: counter
              route: ci
              severity: warning
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: The p95 publish latency is 97.5ms. It includes an fsync on the server and, in a cluster, replication to a majority.
              drill: counter/drills/slow-links
              runbook_url: docs/runbooks/CounterPublishSlow.md
              depends_on_speed: latency
              summary: JetStream publish latency is above the objective.
  - name: CounterPublishSlow, everything takes less than 50 ms
    interval: 1s
    input_series:
      - series: gameday_objective_publish_p95_seconds
        values: 0.05x60
      - series: counter_publish_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="0.05"}
        values: 0+10x60
      - series: counter_publish_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: CounterPublishSlow
        eval_time: 40s
        exp_alerts: []
  - name: CounterConvergenceSlow, everything takes 2 to 5 s
    interval: 1s
    input_series:
      - series: gameday_objective_convergence_seconds
        values: 2x60
      - series: counter_convergence_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="2"}
        values: "0x60"
      - series: counter_convergence_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: counter_convergence_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: CounterConvergenceSlow
        eval_time: 5s
        exp_alerts: []
      - alertname: CounterConvergenceSlow
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              job: counter
              route: ci
              severity: warning
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: The p99 delay from the stream to the other nodes is 4.97s. Find the slow node, and check its event loop lag, CPU usage and connection to NATS.
              drill: counter/drills/slow-links
              runbook_url: docs/runbooks/CounterConvergenceSlow.md
              depends_on_speed: latency
              summary: Counter updates reach the other nodes later than the objective allows.
  - name: CounterConvergenceSlow, everything takes less than 2 s
    interval: 1s
    input_series:
      - series: gameday_objective_convergence_seconds
        values: 2x60
      - series: counter_convergence_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="2"}
        values: 0+10x60
      - series: counter_convergence_duration_seconds_bucket{job="counter", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: CounterConvergenceSlow
        eval_time: 40s
        exp_alerts: []
  - name: CounterLagging, one node stands at 200 while the stream goes on with 20 messages a second
    interval: 1s
    input_series:
      - series: counter_stream_last_sequence{job="counter", instance="a:1", node="0"}
        values: 0+20x60
      - series: counter_applied_sequence{job="counter", instance="a:1", node="0"}
        values: 0+20x60
      - series: counter_stream_last_sequence{job="counter", instance="b:1", node="1"}
        values: 0+20x10 200x20 620+20x30
      - series: counter_applied_sequence{job="counter", instance="b:1", node="1"}
        values: 0+20x10 200x20 620+20x30
    alert_rule_test:
      - alertname: CounterLagging
        eval_time: 10s
        exp_alerts: []
      - alertname: CounterLagging
        eval_time: 15s
        exp_alerts: []
      - alertname: CounterLagging
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              instance: b:1
              job: counter
              node: "1"
              route: ticket
              severity: warning
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: Node 1 (b:1) is 200 messages behind and serves stale values. Check its connection to NATS (counter_nats_connected) and its CPU usage.
              drill: counter/drills/node-cut
              measures: messages behind
              runbook_url: docs/runbooks/CounterLagging.md
              depends_on_speed: progress
              export_expr: |
                (max by (job) (counter_stream_last_sequence{job="counter"} offset 1s) - on (job) group_right () counter_applied_sequence{job="counter"})
                  > on (job) group_left () clamp_min(5 * max by (job) (rate(counter_applied_sequence{job="counter"}[10s])), 50)
              summary: Node 1 is more than five seconds behind the stream.
      - alertname: CounterLagging
        eval_time: 40s
        exp_alerts: []
  - name: CounterDiverged, the hashes differ at one checkpoint, not while the checkpoints differ
    interval: 1s
    input_series:
      - series: counter_checkpoint_sequence{job="counter", instance="a:1", node="0"}
        values: 500x20 1000x20 1500x20
      - series: counter_checkpoint_sequence{job="counter", instance="b:1", node="1"}
        values: 500x25 1000x20 1500x15
      - series: counter_checkpoint_hash{job="counter", instance="a:1", node="0"}
        values: 7x20 8x20 9x20
      - series: counter_checkpoint_hash{job="counter", instance="b:1", node="1"}
        values: 7x25 5x20 9x15
    alert_rule_test:
      - alertname: CounterDiverged
        eval_time: 10s
        exp_alerts: []
      - alertname: CounterDiverged
        eval_time: 22s
        exp_alerts: []
      - alertname: CounterDiverged
        eval_time: 30s
        exp_alerts:
          - exp_labels:
              job: counter
              route: page
              severity: critical
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: "State hashes differ at the same sequence number. Compare state_hash and applied_sequence in /status on every node. Restart the one that differs: it then copies the state of the others."
              drill: counter/drills/misbehaviour
              runbook_url: docs/runbooks/CounterDiverged.md
              depends_on_speed: never
              export_expr: |
                (max by (job) (counter_checkpoint_hash{job="counter"}) - min by (job) (counter_checkpoint_hash{job="counter"})) != 0
                  and on (job) max by (job) (counter_checkpoint_sequence{job="counter"}) == min by (job) (counter_checkpoint_sequence{job="counter"})
                or last_over_time((
                  (max by (job) (counter_long_checkpoint_hash{job="counter"}) - min by (job) (counter_long_checkpoint_hash{job="counter"})) != 0
                    and on (job) max by (job) (counter_long_checkpoint_sequence{job="counter"}) == min by (job) (counter_long_checkpoint_sequence{job="counter"})
                )[4s:])
              stays: a wrong count stays in the node's state until the node is reset
              summary: Nodes hold different counters, although they have applied the same messages.
      - alertname: CounterDiverged
        eval_time: 55s
        exp_alerts: []
  - name: CounterMessageRefused, two damaged ones; those of an actor that is gone do not count
    interval: 1s
    input_series:
      - series: counter_messages_refused_total{job="counter", instance="a:1", node="0", reason="damaged"}
        values: 0x20 2x20
      - series: counter_messages_refused_total{job="counter", instance="a:1", node="0", reason="retired"}
        values: 5x40
    alert_rule_test:
      - alertname: CounterMessageRefused
        eval_time: 20s
        exp_alerts: []
      - alertname: CounterMessageRefused
        eval_time: 21s
        exp_alerts:
          - exp_labels:
              instance: a:1
              job: counter
              node: "0"
              reason: damaged
              route: page
              severity: critical
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: "Messages skipped by node 0 (a:1): 2 (damaged). The senders' next deltas restore the counts, but not the idempotency keys. Search the node's log for `left out`."
              drill: counter/drills/misbehaviour
              measures: refused messages
              runbook_url: docs/runbooks/CounterMessageRefused.md
              stays: the count is kept until the node restarts
              summary: Node 0 is skipping stream messages that it cannot read.
  - name: CounterCoreSlow, one node of two is too slow
    interval: 1s
    input_series:
      - series: gameday_objective_core_per_second
        values: 10000x30
      - series: counter_core_operations_per_second{job="counter", instance="a:1", node="0"}
        values: 50000000x30
      - series: counter_core_operations_per_second{job="counter", instance="b:1", node="1"}
        values: _x9 9000x20
    alert_rule_test:
      - alertname: CounterCoreSlow
        eval_time: 8s
        exp_alerts: []
      - alertname: CounterCoreSlow
        eval_time: 15s
        exp_alerts:
          - exp_labels:
              job: counter
              route: ci
              severity: warning
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: The startup benchmark of 100,000 increments ran at 9k per second. It depends only on the CPU, so check what else is running on that machine.
              drill: counter/drills/slow-core
              runbook_url: docs/runbooks/CounterCoreSlow.md
              depends_on_speed: progress
              stays: it is measured once, when the node starts
              summary: A node's in-memory increment rate is below the objective.
  - name: CounterMetricsMissing, nothing from 20 s on
    interval: 1s
    input_series:
      - series: counter_applied_sequence{job="counter", instance="a:1", node="0"}
        values: 1x20 stale _x30 1x20
    alert_rule_test:
      - alertname: CounterMetricsMissing
        eval_time: 20s
        exp_alerts: []
      - alertname: CounterMetricsMissing
        eval_time: 34s
        exp_alerts: []
      - alertname: CounterMetricsMissing
        eval_time: 36s
        exp_alerts:
          - exp_labels:
              job: counter
              route: page
              severity: critical
              system: counter
            exp_annotations:
              dashboard_url: d/gameday-counter
              description: counter_applied_sequence has been missing on all nodes for at least 10 s, so no other counter alert can fire. All nodes are down or unreachable. Check `up{job="counter"}`.
              drill: counter/drills/all-paused
              runbook_url: docs/runbooks/CounterMetricsMissing.md
              depends_on_speed: progress
              summary: No counter node is exporting metrics.
      - alertname: CounterMetricsMissing
        eval_time: 60s
        exp_alerts: []
