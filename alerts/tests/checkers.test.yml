# The alerts on the checkers' results, which exist only after the load.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: NotLinearizable, two entries are wrong, known at 31 s
    interval: 1s
    input_series:
      - {
          series: 'gameday_checker_pending{job="gameday", instance="g", checker="linearizability"}',
          values: "1x30 stale",
        }
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="durability"}', values: "1x50" }
      - { series: 'gameday_linearizability_violations{job="gameday", instance="g"}', values: "_x31 2x20" }
    alert_rule_test:
      - { alertname: NotLinearizable, eval_time: 30s, exp_alerts: [] }
      - alertname: NotLinearizable
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: What the clients saw is not linearizable.
              description: "Entries with a non-linearizable history: 2. A read was stale, or a write was lost or applied twice. For the conflicting operations, see the report or checkers.linearizability.violations in run.json."
              measures: entries that are not linearizable
              runbook_url: docs/runbooks/NotLinearizable.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/lost-writes
              stays: the load is over, and the history cannot change

  - name: NotLinearizable, nothing is wrong
    interval: 1s
    input_series:
      - {
          series: 'gameday_checker_pending{job="gameday", instance="g", checker="linearizability"}',
          values: "1x30 stale",
        }
      - { series: 'gameday_linearizability_violations{job="gameday", instance="g"}', values: "_x31 0x20" }
    alert_rule_test:
      - { alertname: NotLinearizable, eval_time: 45s, exp_alerts: [] }
    promql_expr_test:
      # It has a value from the start, so that a run of any length could have seen it fire.
      - expr: gameday_linearizability_violations or on () 0 * (gameday_checker_pending{checker="linearizability"} == 1)
        eval_time: 10s
        exp_samples: [{ labels: '{job="gameday", instance="g", checker="linearizability"}', value: 0 }]

  - name: ImpossibleRead, three reads are wrong, known at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="reads"}', values: "1x30 stale" }
      - { series: 'gameday_impossible_reads{job="gameday", instance="g"}', values: "_x31 3x20" }
    alert_rule_test:
      - { alertname: ImpossibleRead, eval_time: 30s, exp_alerts: [] }
      - alertname: ImpossibleRead
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: A read returned a value that the writes cannot explain.
              description: "Impossible reads: 3. A node returned a value that nobody had written, or forgot an acknowledged write. For examples, see checkers.reads.impossible in run.json."
              measures: impossible reads
              runbook_url: docs/runbooks/ImpossibleRead.md
              dashboard_url: d/gameday-overview
              drill: counter/drills/misbehaviour
              stays: the load is over, and the history cannot change

  - name: StatesDiverged, found when the load is over, at 31 s
    interval: 1s
    input_series:
      - { series: 'gameday_checker_pending{job="gameday", instance="g", checker="states"}', values: "1x30 stale" }
      - { series: 'gameday_state_hashes_distinct{job="gameday", instance="g"}', values: "_x31 2x20" }
    alert_rule_test:
      - { alertname: StatesDiverged, eval_time: 30s, exp_alerts: [] }
      - alertname: StatesDiverged
        eval_time: 31s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, job: gameday, instance: g }
            exp_annotations:
              summary: Nodes hold different data at the same applied index.
              description: After the load, the nodes have 2 different states at the same index. For each node's state, see checkers.states in run.json.
              measures: different states
              runbook_url: docs/runbooks/StatesDiverged.md
              dashboard_url: d/gameday-overview
              drill: kv/drills/lost-writes
              stays: the load is over, and the states will not converge

  - name: StatesDiverged, one state at one index, or no answer at all
    interval: 1s
    input_series:
      - {
          series: 'gameday_checker_pending{job="gameday", instance="g", checker="states"}',
          values: "1x30 stale _x10 0x20",
        }
      - { series: 'gameday_state_hashes_distinct{job="gameday", instance="g"}', values: "_x31 1x9 stale" }
    alert_rule_test:
      - { alertname: StatesDiverged, eval_time: 35s, exp_alerts: [] }
      - { alertname: StatesDiverged, eval_time: 50s, exp_alerts: [] }
