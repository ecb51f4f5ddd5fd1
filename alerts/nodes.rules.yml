# The rules that notice a dead node outside a run, where nothing says how many nodes there should be. `gameday rules export` and
# `gameday up --observe` write the system's job in place of `job!="gameday"`, and its name into the label `system`. A run has
# TargetMissing instead, and loads this file only if its scenario names ClusterNodeDown.
groups:
  - name: cluster_nodes
    rules:
      - record: job:cluster_targets:count
        expr: count by (job) (up{job!="gameday"})

      # A pod that is replaced counts twice for a while: after a restart of Prometheus, for up to five minutes. The median ignores that.
      - record: job:cluster_targets:median10m
        expr: floor(quantile_over_time(0.5, job:cluster_targets:count{job!="gameday"}[10m]))

      - record: job:cluster_targets:expected
        expr: max_over_time(job:cluster_targets:median10m{job!="gameday"}[1d])

      - alert: ClusterNodeDown
        expr: up{job!="gameday"} == 0
        for: 5s
        labels: { severity: critical, route: page, system: gameday, cause: unreachable }
        annotations:
          summary: A node of {{ $labels.job }} does not answer at {{ $labels.instance }}.
          description: >-
            Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, so the cluster has less redundancy. Check
            whether its process is running, and read the end of its log.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
          drill: kv/drills/node-killed

      - alert: ClusterNodeDown
        # Targets are counted, not compared by address: a pod that comes back has another one.
        expr: |
          job:cluster_targets:expected{job!="gameday"}
            - (job:cluster_targets:count{job!="gameday"} or 0 * job:cluster_targets:expected{job!="gameday"}) > 0
        for: 5s
        labels: { severity: critical, route: page, system: gameday, cause: vanished }
        annotations:
          summary: A node of {{ $labels.job }} has vanished from service discovery.
          description: >-
            Nodes missing from Prometheus' targets: {{ $value | printf "%.0f" }}. A pod was deleted or cannot be scheduled, or a target
            was removed. Check which `up` series have ended.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster"
          drill: kv/drills/node-killed
          measures: missing targets
          judged_range: 4s
