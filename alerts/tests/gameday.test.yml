# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
# `0+10x60` is 0, 10, … 600: one sample a second, the first at 0 s.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: AvailabilityBelowObjective, from 30 s to 50 s one operation in a hundred fails
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.999x100" }
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="ok"}', values: "0+100x100" }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="failed"}',
          values: "0x29 0+1x20 20x50",
        }
    promql_expr_test:
      # Under 1,000 operations nothing is concluded: no value, rather than a good one.
      - { expr: "run:operations:success_ratio15s", eval_time: 8s, exp_samples: [] }
      - {
          expr: "run:operations:success_ratio15s",
          eval_time: 20s,
          exp_samples: [{ labels: 'run:operations:success_ratio15s{run_id="r"}', value: 1 }],
        }
    alert_rule_test:
      - { alertname: AvailabilityBelowObjective, eval_time: 25s, exp_alerts: [] }
      - { alertname: AvailabilityBelowObjective, eval_time: 36s, exp_alerts: [] }
      - alertname: AvailabilityBelowObjective
        eval_time: 37s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, run_id: r }
            exp_annotations:
              summary: Availability is below the objective.
              description: In the last 15 s, 99.54% of the operations succeeded within their deadline, retries included. Check k6_attempts_total by node and outcome.
              runbook_url: docs/runbooks/AvailabilityBelowObjective.md
              depends_on_speed: progress
              dashboard_url: d/gameday-overview
              drill: kv/drills/no-majority
      - { alertname: AvailabilityBelowObjective, eval_time: 70s, exp_alerts: [] }

  - name: AvailabilityBelowObjective, ten operations a second are too few to conclude
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.999x60" }
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="ok"}', values: "0+5x60" }
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="failed"}', values: "0+5x60" }
    promql_expr_test:
      - { expr: "run:operations:success_ratio15s", eval_time: 50s, exp_samples: [] }

  - name: RecoveryTooSlow, while it lasts and after it
    interval: 1s
    input_series:
      - { series: "gameday_objective_recovery_seconds", values: "10x60" }
      - { series: 'gameday_recovering_seconds{job="gameday", instance="g", fault="kill"}', values: "0x20 1+1x11 0x20" }
      - { series: 'gameday_recovery_seconds{job="gameday", instance="g", fault="kill"}', values: "_x32 12x20 stale" }
      - { series: 'gameday_recovering_seconds{job="gameday", instance="g", fault="pause"}', values: "0x20 1+1x8 0x20" }
      - { series: 'gameday_recovery_seconds{job="gameday", instance="g", fault="pause"}', values: "_x29 9x20 stale" }
    alert_rule_test:
      - { alertname: RecoveryTooSlow, eval_time: 10s, exp_alerts: [] }
      # No `for`: 10 s is not more than 10 s, 11 s is.
      - { alertname: RecoveryTooSlow, eval_time: 30s, exp_alerts: [] }
      - alertname: RecoveryTooSlow
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, fault: kill, job: gameday, instance: g }
            exp_annotations:
              summary: Recovery from the fault kill takes longer than the objective allows.
              description: Recovery took 11s. That is the length of the outage, or the time from the heal until clients were served and every node was ready. Check which node was not ready, and read its log from the heal on.
              runbook_url: docs/runbooks/RecoveryTooSlow.md
              depends_on_speed: latency
              dashboard_url: d/gameday-faults
              drill: kv/drills/no-majority
      - { alertname: RecoveryTooSlow, eval_time: 60s, exp_alerts: [] }
    promql_expr_test:
      # Recovered, but too late: it stays red. The other fault was over in time.
      - expr: ALERTS{alertname="RecoveryTooSlow"}
        eval_time: 45s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="RecoveryTooSlow", alertstate="firing", fault="kill", job="gameday", instance="g", severity="critical", route="ci", system="gameday"}',
              value: 1,
            }

  - name: TargetMissing, a node is down for 15 s, later one is no longer a target at all
    interval: 1s
    input_series:
      - { series: "gameday_nodes_expected", values: "3x100" }
      - { series: 'up{job="gameday", instance="g"}', values: "1x100" }
      - { series: 'up{job="kv", node="0", instance="a"}', values: "1x100" }
      - { series: 'up{job="kv", node="1", instance="b"}', values: "1x100" }
      - { series: 'up{job="kv", node="2", instance="c"}', values: "1x19 0x14 1x20 stale" }
    alert_rule_test:
      - { alertname: TargetMissing, eval_time: 19s, exp_alerts: [] }
      - { alertname: TargetMissing, eval_time: 24s, exp_alerts: [] }
      - alertname: TargetMissing
        eval_time: 25s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday }
            exp_annotations: &target
              summary: A node is down or not being scraped.
              description: "Nodes up: 2. Check `up == 0`. If a node has no `up` series at all, check the target file."
              measures: nodes that answer
              runbook_url: docs/runbooks/TargetMissing.md
              depends_on_speed: progress
              dashboard_url: d/gameday-overview
              drill: kv/drills/no-majority
      - { alertname: TargetMissing, eval_time: 36s, exp_alerts: [] }
      - alertname: TargetMissing
        eval_time: 70s
        exp_alerts: [{ exp_labels: { severity: critical, route: ci, system: gameday }, exp_annotations: *target }]

  - name: TargetMissing, no target is left
    interval: 1s
    input_series:
      - { series: "gameday_nodes_expected", values: "3x20" }
    alert_rule_test:
      - { alertname: TargetMissing, eval_time: 4s, exp_alerts: [] }
    promql_expr_test:
      - expr: ALERTS{alertname="TargetMissing"}
        eval_time: 6s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="TargetMissing", alertstate="firing", severity="critical", route="ci", system="gameday"}',
              value: 1,
            }

  - name: LoadIterationsDropped, of 12,000 planned operations 12 may be missing
    interval: 1s
    input_series:
      - { series: "gameday_objective_availability_ratio", values: "0.999x60" }
      - { series: 'k6_planned_operations{run_id="r", segment="0"}', values: "12000x40 stale" }
      # k6 has no such series before the first one is dropped.
      - { series: 'k6_dropped_iterations_total{run_id="r", segment="0"}', values: "_x20 3 12x5 13x13 stale" }
    alert_rule_test:
      - { alertname: LoadIterationsDropped, eval_time: 10s, exp_alerts: [] }
      - { alertname: LoadIterationsDropped, eval_time: 26s, exp_alerts: [] }
      - alertname: LoadIterationsDropped
        eval_time: 27s
        exp_alerts:
          - exp_labels: { severity: warning, route: ci, system: gameday }
            exp_annotations:
              summary: k6 could not keep up the planned rate.
              description: "Operations that k6 did not start: 13. That is more than are allowed to fail, so the lower load may hide failures. Compare k6_vus with k6_vus_max, and check this machine's CPU usage."
              measures: operations not started
              runbook_url: docs/runbooks/LoadIterationsDropped.md
              depends_on_speed: progress
              dashboard_url: d/gameday-overview
              drill: kv/drills/load-silent
              stays: dropped operations are not retried; the count is kept for the rest of the run
      - { alertname: LoadIterationsDropped, eval_time: 50s, exp_alerts: [] }
    promql_expr_test:
      - {
          expr: 'count(ALERTS{alertname="LoadIterationsDropped"})',
          eval_time: 42s,
          exp_samples: [{ labels: "{}", value: 1 }],
        }

  - name: LoadMetricsMissing, k6 ends at 30 s although the load should go on until 60 s
    interval: 1s
    input_series:
      - { series: 'gameday_phase{job="gameday", instance="g", phase="loading"}', values: "0x5 1x54 0x20" }
      - { series: 'gameday_phase{job="gameday", instance="g", phase="settling"}', values: "0x60 1x20" }
      - { series: 'k6_vus{run_id="r", segment="0"}', values: "_x10 3x20" }
    alert_rule_test:
      - { alertname: LoadMetricsMissing, eval_time: 20s, exp_alerts: [] }
      - { alertname: LoadMetricsMissing, eval_time: 44s, exp_alerts: [] }
      - alertname: LoadMetricsMissing
        eval_time: 45s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, phase: loading, job: gameday, instance: g }
            exp_annotations:
              summary: The load should be running, but k6 is sending no metrics.
              description: k6 has sent no metrics for at least 10 s, so no alert on latency, availability or stale reads can fire. k6 has stopped, or its remote write is failing. Check k6's log.
              runbook_url: docs/runbooks/LoadMetricsMissing.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/load-silent
              watches: the test, not the system
      - { alertname: LoadMetricsMissing, eval_time: 70s, exp_alerts: [] }

  - name: ClientChecksMissing, checks stop at 20 s and come back at 50 s
    interval: 1s
    input_series:
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="ok"}', values: "0+50x80" }
      - { series: 'k6_client_checks_total{run_id="r", segment="0"}', values: "0+50x20 1000x29 1000+50x30" }
    alert_rule_test:
      - { alertname: ClientChecksMissing, eval_time: 15s, exp_alerts: [] }
      - { alertname: ClientChecksMissing, eval_time: 38s, exp_alerts: [] }
      - alertname: ClientChecksMissing
        eval_time: 39s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, run_id: r }
            exp_annotations:
              summary: Reads succeed, but the load does not check their results.
              description: 50.0 reads per second succeed and none is checked, so stale reads would go unnoticed. The load script does not call `check()`, or something other than the system is answering.
              measures: unchecked reads
              runbook_url: docs/runbooks/ClientChecksMissing.md
              depends_on_speed: progress
              dashboard_url: d/gameday-overview
              drill: kv/drills/careless-load
              watches: the test, not the system
      - { alertname: ClientChecksMissing, eval_time: 55s, exp_alerts: [] }

  - name: ClientChecksMissing, where no read succeeds there is nothing to compare
    interval: 1s
    input_series:
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="write", outcome="ok"}', values: "0+50x40" }
      - {
          series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="failed"}',
          values: "0+50x40",
        }
      - { series: 'k6_operations_total{run_id="r", segment="0", operation="read", outcome="ok"}', values: "0x40" }
      - { series: 'k6_client_checks_total{run_id="r", segment="0"}', values: "0x40" }
    alert_rule_test:
      - { alertname: ClientChecksMissing, eval_time: 40s, exp_alerts: [] }

  - name: GamedayMetricsMissing, from 20 s to 50 s
    interval: 1s
    input_series:
      - { series: 'gameday_phase{job="gameday", instance="g", phase="loading"}', values: "1x20 stale _x28 1x30" }
    alert_rule_test:
      - { alertname: GamedayMetricsMissing, eval_time: 20s, exp_alerts: [] }
      - { alertname: GamedayMetricsMissing, eval_time: 34s, exp_alerts: [] }
      - alertname: GamedayMetricsMissing
        eval_time: 35s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday }
            exp_annotations:
              summary: Gameday's own metrics are missing, so alerts on objectives cannot fire.
              description: gameday_phase and the objectives have been missing for at least 10 s. Gameday has exited, or Prometheus cannot reach it. Check `up{job="gameday"}`.
              runbook_url: docs/runbooks/GamedayMetricsMissing.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/orchestrator-silent
              watches: the test, not the system
      - { alertname: GamedayMetricsMissing, eval_time: 52s, exp_alerts: [] }

  - name: AcknowledgedWriteLost, three writes are gone, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="durability"}', values: "1x30 stale" }
      - { series: 'gameday_acknowledged_writes_lost{job="gameday", instance="g"}', values: "_x31 3x20" }
    alert_rule_test:
      - { alertname: AcknowledgedWriteLost, eval_time: 30s, exp_alerts: [] }
      - alertname: AcknowledgedWriteLost
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: An acknowledged write is lost.
              description: "Acknowledged writes lost: 3. They were missing after the load, and no other write or delete explains that. For the writes and the nodes that acknowledged them, see checkers.durability.lost in run.json."
              measures: lost writes
              runbook_url: docs/runbooks/AcknowledgedWriteLost.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/lost-writes
              stays: the load is over, and lost data does not come back

  - name: AcknowledgedWriteLost, none is gone
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="durability"}', values: "1x30 stale" }
      - { series: 'gameday_acknowledged_writes_lost{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: AcknowledgedWriteLost, eval_time: 45s, exp_alerts: [] }

  - name: CheckersMissing, of two checkers one concludes at 31 s, and the other gives up
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="durability"}', values: "1x30 stale" }
      - {
          series: 'gameday_checker_pending{job="gameday", instance="g", checker="linearizability"}',
          values: "1x30 0x20",
        }
    alert_rule_test:
      - { alertname: CheckersMissing, eval_time: 30s, exp_alerts: [] }
      - alertname: CheckersMissing
        eval_time: 31s
        exp_alerts:
          - exp_labels:
              { severity: critical, route: ci, system: gameday, job: gameday, instance: g, checker: linearizability }
            exp_annotations:
              summary: The checker "linearizability" has no result.
              description: No history was recorded, the history is unusable (the clock stepped or k6 was cut off), the nodes did not agree on an index, or the check timed out. For the cause, see checkers.problems in run.json.
              runbook_url: docs/runbooks/CheckersMissing.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/careless-load
              watches: the test, not the system
              stays: the load is over, and there will be no result

  - name: CheckersMissing, all have concluded
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="durability"}', values: "1x30 stale" }
    alert_rule_test:
      - { alertname: CheckersMissing, eval_time: 31s, exp_alerts: [] }
      - { alertname: CheckersMissing, eval_time: 45s, exp_alerts: [] }
