# The rules about confirmed transactions.
rule_files:
  - ../avalanche.rules.yml
evaluation_interval: 1s
tests:
  - name: AvalancheConfirmedReversed, an accepted transaction loses at 5 s, and a confirmed one at 10 s
    interval: 1s
    input_series:
      - series: avalanche_transactions_total{job="avalanche", instance="a:1", node="0", outcome="reversed"}
        values: 0x4 1x4 2x20
      - series: avalanche_confirmed_reversed_total{job="avalanche", instance="a:1", node="0"}
        values: 0x9 1x20
    alert_rule_test:
      - alertname: AvalancheConfirmedReversed
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheConfirmedReversed
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: 'Confirmed transactions reversed: 1. More than 30 % of the stake is hostile, and above a third even "final" is unsafe. Stop accepting transactions until the hostile nodes are found.'
              drill: avalanche/drills/accepted-reversed
              measures: reversed transactions
              runbook_url: docs/runbooks/AvalancheConfirmedReversed.md
              stays: the count is kept until the process restarts
              summary: Confirmed transactions were reversed by conflicting ones.
  - name: AvalancheConfirmationSlow, everything takes 3 to 5 s, and 3 s are allowed
    interval: 1s
    input_series:
      - series: gameday_objective_confirmation_p95_seconds
        values: "3x60"
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: "0x60"
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheConfirmationSlow
        eval_time: 5s
        exp_alerts: []
      - alertname: AvalancheConfirmationSlow
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              severity: warning
              route: ci
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: The p95 time from submission to confirmation is 4.9s. If more than 3 % of the stake is offline, slow or rejecting, clients have to wait for the checkpoint. Check for offline nodes.
              drill: avalanche/drills/slow
              optional: not every network has clients that wait for it
              runbook_url: docs/runbooks/AvalancheConfirmationSlow.md
              depends_on_speed: latency
              summary: Time to confirmation is above the objective.
  - name: AvalancheConfirmationSlow, everything takes less than 3 s
    interval: 1s
    input_series:
      - series: gameday_objective_confirmation_p95_seconds
        values: "3x60"
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: 0+10x60
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_confirmation_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheConfirmationSlow
        eval_time: 40s
        exp_alerts: []
