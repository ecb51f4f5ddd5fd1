# Rules for the graph. Every node serves what it has, also when it is alone. So the rules watch whether changes reach the other nodes, how soon,
# and whether all of them do.
groups:
  - name: graph
    rules:
      - alert: GraphRelayAway
        expr: max by (job) (graph_relays_connected{job="graph"}) == 0
        for: 5s
        labels: { severity: critical, route: page, system: graph }
        annotations:
          summary: No graph node can reach a relay, so replication has stopped.
          description: >-
            Nodes still serve reads and accept writes, and will sync once a relay is back. Check /health on the relays, and `reason` in
            /ready on any node.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphRelayAway.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/relay-silent

      - alert: GraphNodeIsolated
        expr: graph_relays_connected{job="graph"} == 0 and on (job) max by (job) (graph_relays_connected{job="graph"}) > 0
        for: 3s
        labels: { severity: warning, route: page, system: graph }
        annotations:
          summary: Node {{ $labels.node }} cannot reach a relay, although other nodes can.
          description: >-
            Node {{ $labels.node }} ({{ $labels.instance }}) no longer receives changes from other nodes. `reason` in its /ready says
            whether the connection or the token is at fault.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphNodeIsolated.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/node-cut

      - alert: GraphSyncMedianSlow
        expr: |
          histogram_quantile(0.5, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
            > on () group_left () gameday_objective_sync_p50_seconds
        for: 5s
        labels: { severity: warning, route: ci, system: graph }
        annotations:
          summary: Changes reach the other nodes later than the p50 objective allows.
          description: >-
            The median sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag,
            CPU usage and connection to the relay.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncMedianSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/slow-links

      - alert: GraphSyncSlow
        expr: |
          histogram_quantile(0.95, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
            > on () group_left () gameday_objective_sync_p95_seconds
        for: 5s
        labels: { severity: warning, route: ci, system: graph }
        annotations:
          summary: Changes reach the other nodes later than the p95 objective allows.
          description: >-
            The p95 sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU
            usage and connection to the relay.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/slow-links

      - alert: GraphSyncTailSlow
        expr: |
          histogram_quantile(0.99, sum by (job, le) (rate(graph_sync_duration_seconds_bucket{job="graph"}[10s])))
            > on () group_left () gameday_objective_sync_p99_seconds
        for: 5s
        labels: { severity: warning, route: ci, system: graph }
        annotations:
          summary: Changes reach the other nodes later than the p99 objective allows.
          description: >-
            The p99 sync delay between nodes is {{ $value | humanizeDuration }}. Find the slow node, and check its event loop lag, CPU
            usage and connection to the relay.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphSyncTailSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/slow-links

      - alert: GraphThroughputLow
        expr: |
          sum by (job) (rate(graph_changes_total{job="graph", outcome=~"changed|repeated"}[10s]))
            < on () group_left () gameday_objective_throughput_per_second
            and on () gameday_phase{phase="loading"} == 1
        for: 10s
        labels: { severity: warning, route: ci, system: graph }
        annotations:
          summary: Write throughput is below the objective.
          description: >-
            The cluster makes {{ $value | humanize }} changes per second. Either the load is low or the nodes are slow. Check their CPU
            usage and disk latency.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphThroughputLow.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/little-load

      - alert: GraphOperationsMissing
        expr: graph_missing_seconds{job="graph"} > 5
        for: 2s
        labels: { severity: critical, route: page, system: graph }
        annotations:
          summary: Node {{ $labels.node }} is missing changes that other nodes have.
          description: >-
            Node {{ $labels.node }} ({{ $labels.instance }}) has been waiting {{ $value | humanizeDuration }} for changes that another
            node has, so their clients see different graphs. Check graph_missing_operations and the logs of both nodes.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphOperationsMissing.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/misbehaviour

      - alert: GraphMessageRefused
        expr: sum by (job, instance, node, reason) (graph_messages_refused_total{job="graph"}) > 0
        labels: { severity: critical, route: page, system: graph }
        annotations:
          summary: Node {{ $labels.node }} is skipping messages that it cannot read.
          description: >-
            Messages skipped by node {{ $labels.node }} ({{ $labels.instance }}): {{ $value | printf "%.0f" }} ({{ $labels.reason }}). A
            node runs a different version, or an unknown client is using the relay. Search the node's log for `left out`.
          measures: refused messages
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphMessageRefused.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/misbehaviour
          stays: the count is kept until the node restarts

      - alert: GraphClockAhead
        expr: min by (job) (graph_clock_ahead_seconds{job="graph"}) > 10
        for: 2s
        labels: { severity: warning, route: ticket, system: graph }
        annotations:
          summary: A node's clock is ahead, so its changes override later ones.
          description: >-
            The last change came from a clock that is {{ $value | humanizeDuration }} ahead of all others, so that node wins concurrent
            updates. Find it under `by` in /history, and fix its clock.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphClockAhead.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/clock-ahead
          stays: the stored timestamps stay ahead until the other clocks catch up

      - alert: GraphMetricsMissing
        expr: absent_over_time(graph_operations{job="graph"}[10s])
        for: 5s
        labels: { severity: critical, route: page, system: graph }
        annotations:
          summary: No graph node is exporting metrics.
          description: >-
            graph_operations has been missing on all nodes for at least 10 s, so no other graph alert can fire. All nodes are down or
            unreachable. Check `up{job="graph"}`.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GraphMetricsMissing.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-graph"
          drill: graph/drills/all-paused
