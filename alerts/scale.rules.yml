# The rules of `gameday scale`, about figures of whole runs. Runs do not load them.
groups:
  - name: scale
    rules:
      - alert: ScaleLimitExceeded
        expr: |
          gameday_scale_memory_bytes_per_node{nodes!="10000"} > 512e6
            or gameday_scale_memory_bytes_per_node > 768e6
            or gameday_scale_network_ratio > 0.5
            or gameday_scale_recovery_seconds >= 30
        labels: { severity: warning, route: ci, system: avalanche }
        annotations:
          summary: The {{ $labels.figure }} of {{ $labels.run }} is beyond its limit.
          description: The measured value is {{ $value | humanize }}.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ScaleLimitExceeded.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
          drill: services/avalanche/commands/scale/rules.integration.test.ts

      - alert: ScaleFitPoor
        # A latency that grows more slowly than log N needs no straight line, unless one against N itself fits better.
        expr: |
          gameday_scale_fit_ratio < 0.95
            unless (gameday_scale_growth_ratio < 1 and gameday_scale_fit_ratio >= gameday_scale_linear_fit_ratio)
        labels: { severity: warning, route: ci, system: avalanche }
        annotations:
          summary: The {{ $labels.figure }} does not fit a straight line.
          description: R² is {{ $value | printf "%.2f" }}.
          measures: R²
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ScaleFitPoor.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
          drill: services/avalanche/commands/scale/rules.integration.test.ts
