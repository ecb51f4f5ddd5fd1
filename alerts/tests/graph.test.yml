# Each alert: silent while healthy, silent right before its `for` has passed, firing after it, silent once resolved.
rule_files:
  - ../graph.rules.yml
evaluation_interval: 1s
tests:
  - name: GraphRelayAway, the relay is gone from 20 s on and comes back at 40 s
    interval: 1s
    input_series:
      - series: graph_relays_connected{job="graph", instance="a:1", node="0"}
        values: 1x20 0x20 1x20
      - series: graph_relays_connected{job="graph", instance="b:1", node="1"}
        values: 1x20 0x20 1x20
    alert_rule_test:
      - alertname: GraphRelayAway
        eval_time: 20s
        exp_alerts: []
      - alertname: GraphRelayAway
        eval_time: 25s
        exp_alerts: []
      - alertname: GraphRelayAway
        eval_time: 26s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: critical
              route: page
              system: graph
            exp_annotations:
              summary: No graph node can reach a relay, so replication has stopped.
              description: Nodes still serve reads and accept writes, and will sync once a relay is back. Check /health on the relays, and `reason` in /ready on any node.
              runbook_url: docs/runbooks/GraphRelayAway.md
              depends_on_speed: progress
              dashboard_url: d/gameday-graph
              drill: graph/drills/relay-silent
      - alertname: GraphRelayAway
        eval_time: 42s
        exp_alerts: []
  - name: GraphNodeIsolated, one node has no relay from 20 s on
    interval: 1s
    input_series:
      - series: graph_relays_connected{job="graph", instance="a:1", node="0"}
        values: 1x60
      - series: graph_relays_connected{job="graph", instance="b:1", node="1"}
        values: 1x20 0x20 1x20
    alert_rule_test:
      - alertname: GraphNodeIsolated
        eval_time: 20s
        exp_alerts: []
      - alertname: GraphNodeIsolated
        eval_time: 23s
        exp_alerts: []
      - alertname: GraphNodeIsolated
        eval_time: 24s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: page
              system: graph
              instance: b:1
              node: "1"
            exp_annotations:
              summary: Node 1 cannot reach a relay, although other nodes can.
              description: Node 1 (b:1) no longer receives changes from other nodes. `reason` in its /ready says whether the connection or the token is at fault.
              runbook_url: docs/runbooks/GraphNodeIsolated.md
              depends_on_speed: progress
              dashboard_url: d/gameday-graph
              drill: graph/drills/node-cut
      - alertname: GraphRelayAway
        eval_time: 30s
        exp_alerts: []
      - alertname: GraphNodeIsolated
        eval_time: 42s
        exp_alerts: []
  - name: GraphSyncMedianSlow, from 30 s on changes take up to a second
    interval: 1s
    input_series:
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="0.01"}
        values: 0+10x30 300x60
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="1"}
        values: 0+10x90
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="+Inf"}
        values: 0+10x90
      - series: gameday_objective_sync_p50_seconds{job="gameday", instance="g"}
        values: 0.1x90
    alert_rule_test:
      - alertname: GraphSyncMedianSlow
        eval_time: 30s
        exp_alerts: []
      - alertname: GraphSyncMedianSlow
        eval_time: 50s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: ci
              system: graph
            exp_annotations:
              summary: Changes reach the other nodes later than the p50 objective allows.
              description: The median sync delay between nodes is 505ms. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
              runbook_url: docs/runbooks/GraphSyncMedianSlow.md
              depends_on_speed: latency
              dashboard_url: d/gameday-graph
              drill: graph/drills/slow-links
  - name: GraphSyncSlow, from 30 s on changes take up to a second
    interval: 1s
    input_series:
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="0.01"}
        values: 0+10x30 300x60
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="1"}
        values: 0+10x90
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="+Inf"}
        values: 0+10x90
      - series: gameday_objective_sync_p95_seconds{job="gameday", instance="g"}
        values: 0.1x90
    alert_rule_test:
      - alertname: GraphSyncSlow
        eval_time: 30s
        exp_alerts: []
      - alertname: GraphSyncSlow
        eval_time: 50s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: ci
              system: graph
            exp_annotations:
              summary: Changes reach the other nodes later than the p95 objective allows.
              description: The p95 sync delay between nodes is 950.5ms. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
              runbook_url: docs/runbooks/GraphSyncSlow.md
              depends_on_speed: latency
              dashboard_url: d/gameday-graph
              drill: graph/drills/slow-links
  - name: GraphSyncTailSlow, from 30 s on changes take up to a second
    interval: 1s
    input_series:
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="0.01"}
        values: 0+10x30 300x60
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="1"}
        values: 0+10x90
      - series: graph_sync_duration_seconds_bucket{job="graph", instance="a:1", node="0", le="+Inf"}
        values: 0+10x90
      - series: gameday_objective_sync_p99_seconds{job="gameday", instance="g"}
        values: 0.1x90
    alert_rule_test:
      - alertname: GraphSyncTailSlow
        eval_time: 30s
        exp_alerts: []
      - alertname: GraphSyncTailSlow
        eval_time: 50s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: ci
              system: graph
            exp_annotations:
              summary: Changes reach the other nodes later than the p99 objective allows.
              description: The p99 sync delay between nodes is 990.1ms. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
              runbook_url: docs/runbooks/GraphSyncTailSlow.md
              depends_on_speed: latency
              dashboard_url: d/gameday-graph
              drill: graph/drills/slow-links
  - name: GraphThroughputLow, from 100 changes a second to 10, until the load is over
    interval: 1s
    input_series:
      - series: graph_changes_total{job="graph", instance="a:1", node="0", outcome="changed"}
        values: 0+100x40 4010+10x40
      - series: gameday_objective_throughput_per_second{job="gameday", instance="g"}
        values: 50x90
      - series: gameday_phase{job="gameday", instance="g", phase="loading"}
        values: 1x75 0x15
    alert_rule_test:
      - alertname: GraphThroughputLow
        eval_time: 40s
        exp_alerts: []
      - alertname: GraphThroughputLow
        eval_time: 70s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: ci
              system: graph
            exp_annotations:
              summary: Write throughput is below the objective.
              description: The cluster makes 10 changes per second. Either the load is low or the nodes are slow. Check their CPU usage and disk latency.
              runbook_url: docs/runbooks/GraphThroughputLow.md
              depends_on_speed: progress
              dashboard_url: d/gameday-graph
              drill: graph/drills/little-load
      - alertname: GraphThroughputLow
        eval_time: 80s
        exp_alerts: []
  - name: GraphOperationsMissing, something is missing from 10 s on and comes at 25 s
    interval: 1s
    input_series:
      - series: graph_missing_seconds{job="graph", instance="a:1", node="0"}
        values: 0x10 1+1x14 0x20
    alert_rule_test:
      - alertname: GraphOperationsMissing
        eval_time: 15s
        exp_alerts: []
      - alertname: GraphOperationsMissing
        eval_time: 17s
        exp_alerts: []
      - alertname: GraphOperationsMissing
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: critical
              route: page
              system: graph
              instance: a:1
              node: "0"
            exp_annotations:
              summary: Node 0 is missing changes that other nodes have.
              description: Node 0 (a:1) has been waiting 10s for changes that another node has, so their clients see different graphs. Check graph_missing_operations and the logs of both nodes.
              runbook_url: docs/runbooks/GraphOperationsMissing.md
              depends_on_speed: latency
              dashboard_url: d/gameday-graph
              drill: graph/drills/misbehaviour
      - alertname: GraphOperationsMissing
        eval_time: 30s
        exp_alerts: []
  - name: GraphMessageRefused, three letters from 10 s on
    interval: 1s
    input_series:
      - series: graph_messages_refused_total{job="graph", instance="a:1", node="0", reason="letter"}
        values: 0x10 3x20
      - series: graph_messages_refused_total{job="graph", instance="a:1", node="0", reason="frame"}
        values: "0x30"
    alert_rule_test:
      - alertname: GraphMessageRefused
        eval_time: 10s
        exp_alerts: []
      - alertname: GraphMessageRefused
        eval_time: 11s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: critical
              route: page
              system: graph
              instance: a:1
              node: "0"
              reason: letter
            exp_annotations:
              summary: Node 0 is skipping messages that it cannot read.
              description: "Messages skipped by node 0 (a:1): 3 (letter). A node runs a different version, or an unknown client is using the relay. Search the node's log for `left out`."
              measures: refused messages
              runbook_url: docs/runbooks/GraphMessageRefused.md
              dashboard_url: d/gameday-graph
              drill: graph/drills/misbehaviour
              stays: the count is kept until the node restarts
  - name: GraphClockAhead, an hour from 10 s on; a node that starts anew does not know it yet
    interval: 1s
    input_series:
      - series: graph_clock_ahead_seconds{job="graph", instance="a:1", node="0"}
        values: 0x10 3600x30
      - series: graph_clock_ahead_seconds{job="graph", instance="b:1", node="1"}
        values: 0x10 3600x15 0x15
    alert_rule_test:
      - alertname: GraphClockAhead
        eval_time: 12s
        exp_alerts: []
      - alertname: GraphClockAhead
        eval_time: 13s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: warning
              route: ticket
              system: graph
            exp_annotations:
              summary: A node's clock is ahead, so its changes override later ones.
              description: The last change came from a clock that is 1h 0m 0s ahead of all others, so that node wins concurrent updates. Find it under `by` in /history, and fix its clock.
              runbook_url: docs/runbooks/GraphClockAhead.md
              depends_on_speed: never
              dashboard_url: d/gameday-graph
              drill: graph/drills/clock-ahead
              stays: the stored timestamps stay ahead until the other clocks catch up
      - alertname: GraphClockAhead
        eval_time: 30s
        exp_alerts: []
  - name: GraphMetricsMissing, all nodes are gone from 10 s on
    interval: 1s
    input_series:
      - series: graph_operations{job="graph", instance="a:1", node="0"}
        values: 5x10 _x40
    alert_rule_test:
      - alertname: GraphMetricsMissing
        eval_time: 20s
        exp_alerts: []
      - alertname: GraphMetricsMissing
        eval_time: 24s
        exp_alerts: []
      - alertname: GraphMetricsMissing
        eval_time: 30s
        exp_alerts:
          - exp_labels:
              job: graph
              severity: critical
              route: page
              system: graph
            exp_annotations:
              summary: No graph node is exporting metrics.
              description: graph_operations has been missing on all nodes for at least 10 s, so no other graph alert can fire. All nodes are down or unreachable. Check `up{job="graph"}`.
              runbook_url: docs/runbooks/GraphMetricsMissing.md
              depends_on_speed: progress
              dashboard_url: d/gameday-graph
              drill: graph/drills/all-paused
