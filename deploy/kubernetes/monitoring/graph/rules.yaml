# Made by: gameday rules export --format prometheusrule --scenario graph/game-day --scrape-interval 1s
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gameday-graph
spec:
  groups:
    - name: graph
      interval: 1s
      rules:
        - alert: GraphRelayAway
          expr: max by (job) (graph_relays_connected{job="graph"}) == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: graph
          annotations:
            summary: No graph node can reach a relay, so replication has stopped.
            description: Nodes still serve reads and accept writes, and will sync once a relay is back. Check /health on the relays, and `reason` in /ready on any node.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphRelayAway.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphNodeIsolated
          expr: graph_relays_connected{job="graph"} == 0 and on (job) max by (job) (graph_relays_connected{job="graph"}) > 0
          for: 3s
          labels:
            severity: warning
            route: page
            system: graph
          annotations:
            summary: Node {{ $labels.node }} cannot reach a relay, although other nodes can.
            description: Node {{ $labels.node }} ({{ $labels.instance }}) no longer receives changes from other nodes. `reason` in its /ready says whether the connection or the token is at fault.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphNodeIsolated.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphSyncMedianSlow
          expr: |-
            histogram_quantile(0.5, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
              > 0.5
          for: 5s
          labels:
            severity: warning
            route: ci
            system: graph
          annotations:
            summary: Changes reach the other nodes later than the p50 objective allows.
            description: The median sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncMedianSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphSyncSlow
          expr: |-
            histogram_quantile(0.95, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
              > 1
          for: 5s
          labels:
            severity: warning
            route: ci
            system: graph
          annotations:
            summary: Changes reach the other nodes later than the p95 objective allows.
            description: The p95 sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphSyncTailSlow
          expr: |-
            histogram_quantile(0.99, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
              > 2
          for: 5s
          labels:
            severity: warning
            route: ci
            system: graph
          annotations:
            summary: Changes reach the other nodes later than the p99 objective allows.
            description: The p99 sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU usage and connection to the relay.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncTailSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphOperationsMissing
          expr: graph_missing_seconds{job="graph"} > 5
          for: 2s
          labels:
            severity: critical
            route: page
            system: graph
          annotations:
            summary: Node {{ $labels.node }} is missing changes that other nodes have.
            description: Node {{ $labels.node }} ({{ $labels.instance }}) has been waiting {{ $value | humanizeDuration }} for changes that another node has, so their clients see different graphs. Check graph_missing_operations and the logs of both nodes.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphOperationsMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphMessageRefused
          expr: sum by (job, instance, node, reason) (graph_messages_refused_total{job="graph"}) > 0
          labels:
            severity: critical
            route: page
            system: graph
          annotations:
            summary: Node {{ $labels.node }} is skipping messages that it cannot read.
            description: "Messages skipped by node {{ $labels.node }} ({{ $labels.instance }}): {{ $value | printf \"%.0f\" }} ({{ $labels.reason }}). A node runs a different version, or an unknown client is using the relay. Search the node's log for `left out`."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphMessageRefused.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphClockAhead
          expr: min by (job) (graph_clock_ahead_seconds{job="graph"}) > 10
          for: 2s
          labels:
            severity: warning
            route: ticket
            system: graph
          annotations:
            summary: A node's clock is ahead, so its changes override later ones.
            description: The last change came from a clock that is {{ $value | humanizeDuration }} ahead of all others, so that node wins concurrent updates. Find it under `by` in /history, and fix its clock.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphClockAhead.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
        - alert: GraphMetricsMissing
          expr: absent_over_time(graph_operations{job="graph"}[10s])
          for: 5s
          labels:
            severity: critical
            route: page
            system: graph
          annotations:
            summary: No graph node is exporting metrics.
            description: graph_operations has been missing on all nodes for at least 10 s, so no other graph alert can fire. All nodes are down or unreachable. Check `up{job="graph"}`.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphMetricsMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
    - name: cluster_nodes
      interval: 1s
      rules:
        - record: job:cluster_targets:count
          expr: count by (job) (up{job="graph"})
        - record: job:cluster_targets:median10m
          expr: floor(quantile_over_time(0.5, job:cluster_targets:count{job="graph"}[10m]))
        - record: job:cluster_targets:expected
          expr: max_over_time(job:cluster_targets:median10m{job="graph"}[1d])
        - alert: ClusterNodeDown
          expr: up{job="graph"} == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: graph
            cause: unreachable
          annotations:
            summary: A node of {{ $labels.job }} does not answer at {{ $labels.instance }}.
            description: Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, so the cluster has less redundancy. Check whether its process is running, and read the end of its log.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=graph"
        - alert: ClusterNodeDown
          expr: |-
            job:cluster_targets:expected{job="graph"}
              - (job:cluster_targets:count{job="graph"} or 0 * job:cluster_targets:expected{job="graph"}) > 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: graph
            cause: vanished
          annotations:
            summary: A node of {{ $labels.job }} has vanished from service discovery.
            description: "Nodes missing from Prometheus' targets: {{ $value | printf \"%.0f\" }}. A pod was deleted or cannot be scheduled, or a target was removed. Check which `up` series have ended."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=graph"
