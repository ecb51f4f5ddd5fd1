# Each alert: silent while healthy, silent right before its `for` has passed, firing right after, silent once resolved.
rule_files: [../kv.rules.yml]
evaluation_interval: 1s

tests:
  - name: KvNoLeader, the leader's process ends at 20 s and the others elect one within 2 s; at 40 s two of three are gone
    interval: 1s
    input_series:
      - { series: 'up{job="gameday", instance="g"}', values: "1x80" }
      - { series: 'up{job="kv", node="0"}', values: "1x20 0x60" }
      - { series: 'up{job="kv", node="1"}', values: "1x40 0x20 1x20" }
      - { series: 'up{job="kv", node="2"}', values: "1x80" }
      - { series: 'raft_has_leader{job="kv", node="0"}', values: "1x20 stale" }
      - { series: 'raft_has_leader{job="kv", node="1"}', values: "1x20 0 0 1x17 stale _x19 0 1x20" }
      - { series: 'raft_has_leader{job="kv", node="2"}', values: "1x20 0 0 1x17 0x20 1x20" }
    alert_rule_test:
      - { alertname: KvNoLeader, eval_time: 15s, exp_alerts: [] }
      - { alertname: KvNoLeader, eval_time: 24s, exp_alerts: [] }
      - { alertname: KvNoLeader, eval_time: 30s, exp_alerts: [] }
      - { alertname: KvNoLeader, eval_time: 45s, exp_alerts: [] }
      - alertname: KvNoLeader
        eval_time: 46s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv }
            exp_annotations:
              summary: The cluster has no leader with a majority, so reads and writes fail.
              description: "Nodes that know a leader: 0. An election normally takes about a second. Check how many nodes are up, whether they reach each other on the peer ports, and raft_elections_started_total."
              measures: nodes that know a leader
              runbook_url: docs/runbooks/KvNoLeader.md
              depends_on_speed: progress
              dashboard_url: d/gameday-kv
              drill: kv/drills/no-majority
      - { alertname: KvNoLeader, eval_time: 70s, exp_alerts: [] }

  - name: KvNoLeader, no node answers any more
    interval: 1s
    input_series:
      - { series: 'up{job="kv", node="0"}', values: "0x20" }
      - { series: 'up{job="kv", node="1"}', values: "0x20" }
      - { series: 'up{job="kv", node="2"}', values: "0x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="KvNoLeader"}
        eval_time: 6s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="KvNoLeader", alertstate="firing", severity="critical", route="page", system="kv"}',
              value: 1,
            }

  - name: KvNoLeader, one of three that still believes in a leader is no majority
    interval: 1s
    input_series:
      - { series: 'up{job="kv", node="0"}', values: "1x20" }
      - { series: 'up{job="kv", node="1"}', values: "1x20" }
      - { series: 'up{job="kv", node="2"}', values: "1x20" }
      - { series: 'raft_has_leader{job="kv", node="0"}', values: "1x20" }
      - { series: 'raft_has_leader{job="kv", node="1"}', values: "0x20" }
      - { series: 'raft_has_leader{job="kv", node="2"}', values: "0x20" }
    promql_expr_test:
      - expr: ALERTS{alertname="KvNoLeader"}
        eval_time: 6s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="KvNoLeader", alertstate="firing", severity="critical", route="page", system="kv"}',
              value: 1,
            }

  - name: KvLeaderFlapping, three changes between 31 s and 35 s
    interval: 1s
    input_series:
      - { series: 'raft_leader_changes_total{job="kv", node="0"}', values: "1x30 2 2 3 3 4x50" }
      - { series: 'raft_leader_changes_total{job="kv", node="1"}', values: "1x30 2 2 3 3 4x50" }
    alert_rule_test:
      - { alertname: KvLeaderFlapping, eval_time: 33s, exp_alerts: [] }
      - { alertname: KvLeaderFlapping, eval_time: 36s, exp_alerts: [] }
      - alertname: KvLeaderFlapping
        eval_time: 37s
        exp_alerts:
          - exp_labels: { severity: warning, route: page, system: kv, job: kv }
            exp_annotations:
              summary: The leader keeps changing.
              description: The leader changed about 3 times in 20 s, and each change blocks writes for about a second. Check raft_step_downs_total by reason, the leader's event loop lag, and fsync latency.
              measures: changes of leader
              runbook_url: docs/runbooks/KvLeaderFlapping.md
              depends_on_speed: progress
              dashboard_url: d/gameday-kv
              drill: kv/drills/leader-flapping
      - { alertname: KvLeaderFlapping, eval_time: 60s, exp_alerts: [] }

  - name: KvLeaderFlapping, two changes in 20 s are a fault and its healing, and the restarted node starts at 0
    interval: 1s
    input_series:
      - { series: 'raft_leader_changes_total{job="kv", node="0"}', values: "1x30 2x8 3x60" }
      - { series: 'raft_leader_changes_total{job="kv", node="1"}', values: "5x30 stale _x9 0 1x60" }
    alert_rule_test:
      - { alertname: KvLeaderFlapping, eval_time: 45s, exp_alerts: [] }
      - { alertname: KvLeaderFlapping, eval_time: 50s, exp_alerts: [] }

  - name: KvFollowerLagging, one follower gets nothing from 31 s to 51 s, at 100 writes a second
    interval: 1s
    input_series:
      - { series: 'raft_proposals_total{job="kv", node="0", outcome="committed"}', values: "0+60x80" }
      - { series: 'raft_proposals_total{job="kv", node="1", outcome="committed"}', values: "0+40x80" }
      - { series: 'raft_proposals_total{job="kv", node="1", outcome="refused"}', values: "0+500x80" }
      - { series: 'raft_follower_lag_entries{job="kv", node="0", peer="1"}', values: "3x80" }
      - { series: 'raft_follower_lag_entries{job="kv", node="0", peer="2"}', values: "2x30 2+100x20 0x30" }
    alert_rule_test:
      - { alertname: KvFollowerLagging, eval_time: 30s, exp_alerts: [] }
      # 502 entries at 36 s are the first over 5 s × 100/s.
      - { alertname: KvFollowerLagging, eval_time: 40s, exp_alerts: [] }
      - alertname: KvFollowerLagging
        eval_time: 41s
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: kv, peer: "2" }
            exp_annotations:
              summary: Follower 2 is more than five seconds behind the leader.
              description: It is 1002 entries behind. If another node fails, the cluster may lose its majority. /_raft/sync-status shows the follower's state and the time since the last contact.
              measures: entries behind
              runbook_url: docs/runbooks/KvFollowerLagging.md
              depends_on_speed: progress
              dashboard_url: d/gameday-kv
              drill: kv/drills/follower-paused
      - { alertname: KvFollowerLagging, eval_time: 55s, exp_alerts: [] }

  - name: KvFollowerLagging, 90 entries in an idle cluster are not worth a ticket, 110 are
    interval: 1s
    input_series:
      - { series: 'raft_proposals_total{job="kv", node="0", outcome="committed"}', values: "1000x40" }
      - { series: 'raft_follower_lag_entries{job="kv", node="0", peer="2"}', values: "90x20 110x20" }
    promql_expr_test:
      - { expr: 'ALERTS{alertname="KvFollowerLagging"}', eval_time: 20s, exp_samples: [] }
      - expr: ALERTS{alertname="KvFollowerLagging", alertstate="firing"}
        eval_time: 30s
        exp_samples:
          - {
              labels: 'ALERTS{alertname="KvFollowerLagging", alertstate="firing", peer="2", severity="warning", route="ticket", system="kv"}',
              value: 1,
            }

  - name: KvDiverged, found once at 21 s, until the node is restarted
    interval: 1s
    input_series:
      - { series: 'kv_state_divergence_total{job="kv", instance="127.0.0.1:8080", node="0"}', values: "0x50" }
      - {
          series: 'kv_state_divergence_total{job="kv", instance="127.0.0.1:8082", node="2"}',
          values: "0x20 1x20 stale 0x20",
        }
    alert_rule_test:
      - { alertname: KvDiverged, eval_time: 20s, exp_alerts: [] }
      - alertname: KvDiverged
        eval_time: 21s
        exp_alerts:
          - exp_labels: { severity: critical, route: page, system: kv, job: kv, instance: "127.0.0.1:8082", node: "2" }
            exp_annotations:
              summary: Two nodes hold different data at the same log index.
              description: "Checkpoints at which node 2 (127.0.0.1:8082) differed from a peer: 1. Compare state_hash and checkpoint in /status on every node to find the one that differs."
              measures: checkpoints that differ
              runbook_url: docs/runbooks/KvDiverged.md
              dashboard_url: d/gameday-kv
              drill: kv/drills/misbehaviour
              stays: one violation is enough; the count is kept until the node restarts
      - { alertname: KvDiverged, eval_time: 50s, exp_alerts: [] }

  - name: KvDivergenceUnchecked, comparing stops at 20 s and goes on at 50 s; at 70 s nothing is written any more
    interval: 1s
    input_series:
      - { series: 'kv_acknowledged_writes_total{job="kv", node="0"}', values: "0+100x70 7000x40" }
      - { series: 'kv_state_checkpoints_compared_total{job="kv", node="0"}', values: "0+2x20 40x29 40+2x20 80x40" }
    alert_rule_test:
      - { alertname: KvDivergenceUnchecked, eval_time: 15s, exp_alerts: [] }
      - { alertname: KvDivergenceUnchecked, eval_time: 38s, exp_alerts: [] }
      - alertname: KvDivergenceUnchecked
        eval_time: 39s
        exp_alerts:
          - exp_labels: { severity: warning, route: ticket, system: kv }
            exp_annotations:
              summary: Nodes accept writes, but have stopped comparing their states.
              description: The cluster takes 100.0 writes per second and compares no checkpoints, so divergence would go unnoticed. Check kv_state_checkpoint_index on each node, and whether peers reach each other.
              measures: acknowledged writes
              runbook_url: docs/runbooks/KvDivergenceUnchecked.md
              depends_on_speed: progress
              dashboard_url: d/gameday-kv
              drill: kv/drills/misbehaviour
      - { alertname: KvDivergenceUnchecked, eval_time: 53s, exp_alerts: [] }
      - { alertname: KvDivergenceUnchecked, eval_time: 100s, exp_alerts: [] }
