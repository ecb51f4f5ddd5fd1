# The alert on the roles that a manifest's `connect` reports.
rule_files: [../gameday.rules.yml]
evaluation_interval: 1s

tests:
  - name: TwoLeaders, a second leader from 10 s to 20 s
    interval: 1s
    input_series:
      - { series: 'gameday_role_leader{job="gameday", index="0"}', values: "1x19 0x20" }
      - { series: 'gameday_role_leader{job="gameday", index="1"}', values: "0x9 1x30" }
      - { series: 'gameday_role_leader{job="gameday", index="2"}', values: "0x40" }
    alert_rule_test:
      - { alertname: TwoLeaders, eval_time: 9s, exp_alerts: [] }
      - { alertname: TwoLeaders, eval_time: 14s, exp_alerts: [] }
      - alertname: TwoLeaders
        eval_time: 15s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday }
            exp_annotations:
              summary: More than one node acts as the leader.
              description: 2 nodes claim to be the leader. Each may acknowledge writes that the others never receive. gameday_role_leader shows which nodes; check why the old leader has not stepped down.
              measures: leaders
              runbook_url: docs/runbooks/TwoLeaders.md
              depends_on_speed: never
              dashboard_url: d/gameday-faults
              drill: messages/drills/two-leaders
      - { alertname: TwoLeaders, eval_time: 20s, exp_alerts: [] }

  - name: TwoLeaders, the old leader steps down 3 s after the election
    interval: 1s
    input_series:
      - { series: 'gameday_role_leader{job="gameday", index="0"}', values: "1x12 0x20" }
      - { series: 'gameday_role_leader{job="gameday", index="1"}', values: "0x9 1x30" }
    alert_rule_test:
      - { alertname: TwoLeaders, eval_time: 12s, exp_alerts: [] }
      - { alertname: TwoLeaders, eval_time: 16s, exp_alerts: [] }

  - name: TwoLeaders, the old leader is dead
    interval: 1s
    input_series:
      - { series: 'gameday_role_leader{job="gameday", index="0"}', values: "1x8 0x30" }
      - { series: 'gameday_role_leader{job="gameday", index="1"}', values: "0x9 1x30" }
    alert_rule_test:
      - { alertname: TwoLeaders, eval_time: 30s, exp_alerts: [] }

  - name: TwoLeaders, each shard has a leader, and shard b a second one from 10 s
    interval: 1s
    input_series:
      - { series: 'gameday_role_leader{job="gameday", index="0", shard="a"}', values: "1x30" }
      - { series: 'gameday_role_leader{job="gameday", index="0", shard="b"}', values: "0x9 1x20" }
      - { series: 'gameday_role_leader{job="gameday", index="1", shard="b"}', values: "1x30" }
    alert_rule_test:
      - { alertname: TwoLeaders, eval_time: 9s, exp_alerts: [] }
      - alertname: TwoLeaders
        eval_time: 15s
        exp_alerts:
          - exp_labels: { severity: critical, route: ci, system: gameday, shard: b }
            exp_annotations:
              summary: More than one node acts as the leader.
              description: 2 nodes claim to be the leader of shard b. Each may acknowledge writes that the others never receive. gameday_role_leader shows which nodes; check why the old leader has not stepped down.
              measures: leaders
              runbook_url: docs/runbooks/TwoLeaders.md
              depends_on_speed: never
              dashboard_url: d/gameday-faults
              drill: messages/drills/two-leaders
