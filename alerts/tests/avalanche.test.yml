# Each alert: silent while healthy, silent right before its `for` has passed, firing after it, silent once resolved.
rule_files:
  - ../avalanche.rules.yml
evaluation_interval: 1s
tests:
  - name: AvalancheConflictingFinality, one pair of certificates is found at 10 s by one process
    interval: 1s
    input_series:
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="certificates"}
        values: 0x9 1x20
      - series: avalanche_evidence_total{job="avalanche", instance="b:1", node="1", type="certificates"}
        values: "0x60"
    alert_rule_test:
      - alertname: AvalancheConflictingFinality
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheConflictingFinality
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "Processes hold evidence of conflicting certificates (1 in all). That takes more than a third of the stake, signing both. Stop taking transactions, and keep the data directories: the pairs name everybody who signed twice."
              drill: avalanche/drills/conflicting-finality
              measures: pairs of conflicting certificates
              runbook_url: docs/runbooks/AvalancheConflictingFinality.md
              stays: evidence is kept until the process restarts
              summary: Two different checkpoints are certified at one height, so conflicting transactions can both be final.
  - name: AvalancheConflictingFinality, somebody signs twice, and there is no second certificate
    interval: 1s
    input_series:
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="ballots"}
        values: 0x9 5x20
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="certificates"}
        values: "0x60"
    alert_rule_test:
      - alertname: AvalancheConflictingFinality
        eval_time: 20s
        exp_alerts: []
  - name: AvalancheEquivocation, two processes see who signs two ballots
    interval: 1s
    input_series:
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="ballots"}
        values: 0x9 3x20
      - series: avalanche_evidence_total{job="avalanche", instance="b:1", node="1", type="ballots"}
        values: 0x9 2x20
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="proposals"}
        values: "0x60"
      - series: avalanche_evidence_total{job="avalanche", instance="a:1", node="0", type="certificates"}
        values: "1x60"
    alert_rule_test:
      - alertname: AvalancheEquivocation
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheEquivocation
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
              type: ballots
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Processes hold evidence of equivocation in ballots (5 pairs in all). Less than a third of the stake may do so without harm; with a third finality can stop, beyond it contradict itself. Look in the logs for `equivocation`, which names the culprit.
              drill: avalanche/drills/equivocation
              measures: pairs of contradictory messages
              runbook_url: docs/runbooks/AvalancheEquivocation.md
              stays: evidence is kept until the process restarts
              summary: A node has signed two contradictory ballots.
  - name: AvalancheAcceptedReversed, one of the accepted transactions loses
    interval: 1s
    input_series:
      - series: avalanche_transactions_total{job="avalanche", instance="a:1", node="0", outcome="reversed"}
        values: 0x9 1x20
      - series: avalanche_transactions_total{job="avalanche", instance="a:1", node="0", outcome="accepted"}
        values: 0+10x30
    alert_rule_test:
      - alertname: AvalancheAcceptedReversed
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheAcceptedReversed
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: '1 accepted transactions were reversed. Clients that relied on "accepted" were told something that is no longer true. More than 15 % of the stake is hostile. Up to 30 % "confirmed" is still safe, and below a third "final": act on these only, until they are found.'
              drill: avalanche/drills/accepted-reversed
              measures: reversed transactions
              runbook_url: docs/runbooks/AvalancheAcceptedReversed.md
              stays: the count is kept until the process restarts
              summary: Transactions were accepted, and then a rival became final.
  - name: AvalancheAcceptedReversed, rivals that were never accepted lose
    interval: 1s
    input_series:
      - series: avalanche_transactions_total{job="avalanche", instance="a:1", node="0", outcome="rejected"}
        values: 0+10x30
      - series: avalanche_transactions_total{job="avalanche", instance="a:1", node="0", outcome="reversed"}
        values: "0x30"
    alert_rule_test:
      - alertname: AvalancheAcceptedReversed
        eval_time: 20s
        exp_alerts: []
  - name: AvalancheDoubleSpend, one is enough, and it stays until k6 ends
    interval: 1s
    input_series:
      - series: k6_double_spends_total{run_id="r", segment="0"}
        values: "0x20 1x30 stale"
    alert_rule_test:
      - alertname: AvalancheDoubleSpend
        eval_time: 20s
        exp_alerts: []
      - alertname: AvalancheDoubleSpend
        eval_time: 21s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: ci
              system: avalanche
              run_id: r
              segment: "0"
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "Inputs that the load has spent twice, with two processes that each call another transaction final: 1. Finality has contradicted itself, or a process lies to its clients. Keep the data directories, and ask all processes for both transactions."
              drill: avalanche/drills/misbehaviour
              measures: inputs spent twice
              runbook_url: docs/runbooks/AvalancheDoubleSpend.md
              stays: one violation is enough; the count is kept for the rest of the run
              summary: Two transactions that spend the same input are both final.
      - alertname: AvalancheDoubleSpend
        eval_time: 56s
        exp_alerts: []
  - name: AvalancheCorruptRecord, one process reads what it has not stored
    interval: 1s
    input_series:
      - series: avalanche_corrupt_records_total{job="avalanche", instance="a:1", node="0"}
        values: "0x60"
      - series: avalanche_corrupt_records_total{job="avalanche", instance="b:1", node="1"}
        values: 0x9 2x20
    alert_rule_test:
      - alertname: AvalancheCorruptRecord
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheCorruptRecord
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
              instance: b:1
              node: "1"
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "2 records read from the archive of process 1 (b:1) are not what was stored. It asks the others for what it needs of them. Suspect its disk: check the whole archive, and replace it."
              drill: avalanche/drills/misbehaviour
              measures: corrupt records
              runbook_url: docs/runbooks/AvalancheCorruptRecord.md
              stays: the count is kept until the process restarts
              summary: Process 1 has stored records that do not verify.
  - name: AvalancheFinalityStalled, the height stands still from 20 s to 60 s and transactions wait
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: 0+1x20 20x39 21+1x30
      - series: avalanche_checkpoint_height{job="avalanche", instance="b:1", node="1"}
        values: 0+1x20 20x39 21+1x30
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="a:1", node="0"}
        values: 2x20 3+1x39 2x30
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="b:1", node="1"}
        values: "0x90"
    alert_rule_test:
      - alertname: AvalancheFinalityStalled
        eval_time: 38s
        exp_alerts: []
      - alertname: AvalancheFinalityStalled
        eval_time: 40s
        exp_alerts: []
      - alertname: AvalancheFinalityStalled
        eval_time: 41s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "No process has seen a new checkpoint for 20 s. A third of the stake or more is away, silent or withholds its ballots. Nothing unsafe happens meanwhile. Count the processes that are up and connected: more than two thirds of the stake are needed."
              drill: avalanche/drills/withholding
              measures: new checkpoints
              runbook_url: docs/runbooks/AvalancheFinalityStalled.md
              summary: Nothing becomes final any more, although transactions wait for it.
      - alertname: AvalancheFinalityStalled
        eval_time: 62s
        exp_alerts: []
  - name: AvalancheFinalityStalled, nobody waits for a checkpoint
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: "20x90"
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="a:1", node="0"}
        values: "0x90"
    alert_rule_test:
      - alertname: AvalancheFinalityStalled
        eval_time: 80s
        exp_alerts: []
  - name: AvalancheFinalityStalled, a process that is cut off stands still, and the others go on
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: "20x90"
      - series: avalanche_checkpoint_height{job="avalanche", instance="b:1", node="1"}
        values: 0+0.25x90
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="a:1", node="0"}
        values: 0+1x90
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="b:1", node="1"}
        values: "3x90"
    alert_rule_test:
      - alertname: AvalancheFinalityStalled
        eval_time: 80s
        exp_alerts: []
  - name: AvalancheFinalityStalled, a process starts again below the others
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: 20+0.2x40 10x50
      - series: avalanche_checkpoint_height{job="avalanche", instance="b:1", node="1"}
        values: 20+0.2x90
      - series: avalanche_unfinal_age_seconds{job="avalanche", instance="a:1", node="0"}
        values: "15x90"
    alert_rule_test:
      - alertname: AvalancheFinalityStalled
        eval_time: 42s
        exp_alerts: []
      - alertname: AvalancheFinalityStalled
        eval_time: 50s
        exp_alerts: []
      - alertname: AvalancheFinalityStalled
        eval_time: 80s
        exp_alerts: []
  - name: AvalancheFinalitySlow, everything takes 3 to 5 s, and 3 s are allowed
    interval: 1s
    input_series:
      - series: gameday_objective_finality_p95_seconds
        values: "3x60"
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: "0x60"
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheFinalitySlow
        eval_time: 5s
        exp_alerts: []
      - alertname: AvalancheFinalitySlow
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              severity: warning
              route: ci
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "One transaction in twenty takes 4.9s or more from its submission to its finality. Leaders that are away cost up to a view each: look at the view and at the peers. Otherwise a processor is the limit."
              drill: avalanche/drills/slow
              runbook_url: docs/runbooks/AvalancheFinalitySlow.md
              summary: Transactions become final later than the objective allows.
  - name: AvalancheFinalitySlow, everything takes less than 3 s
    interval: 1s
    input_series:
      - series: gameday_objective_finality_p95_seconds
        values: "3x60"
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: 0+10x60
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_finality_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheFinalitySlow
        eval_time: 40s
        exp_alerts: []
  - name: AvalancheAcceptanceSlow, everything takes 3 to 5 s, and 3 s are allowed
    interval: 1s
    input_series:
      - series: gameday_objective_acceptance_p95_seconds
        values: "3x60"
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: "0x60"
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheAcceptanceSlow
        eval_time: 5s
        exp_alerts: []
      - alertname: AvalancheAcceptanceSlow
        eval_time: 20s
        exp_alerts:
          - exp_labels:
              severity: warning
              route: ci
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "One transaction in twenty takes 4.9s or more from its submission to its acceptance. Nodes that reject or do not answer cost polls: look at the polls that timed out, and at who is away."
              drill: avalanche/drills/slow
              runbook_url: docs/runbooks/AvalancheAcceptanceSlow.md
              summary: Transactions are accepted later than the objective allows.
  - name: AvalancheAcceptanceSlow, everything takes less than 3 s
    interval: 1s
    input_series:
      - series: gameday_objective_acceptance_p95_seconds
        values: "3x60"
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="3"}
        values: 0+10x60
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="5"}
        values: 0+10x60
      - series: avalanche_acceptance_seconds_bucket{job="avalanche", instance="a:1", node="0", le="+Inf"}
        values: 0+10x60
    alert_rule_test:
      - alertname: AvalancheAcceptanceSlow
        eval_time: 40s
        exp_alerts: []
  - name: AvalanchePeersAway, one of four peers is away from 10 s to 30 s
    interval: 1s
    input_series:
      - series: avalanche_peers{job="avalanche", instance="a:1", node="0"}
        values: "4x60"
      - series: avalanche_peers_connected{job="avalanche", instance="a:1", node="0"}
        values: 4x9 3x19 4x30
      - series: avalanche_peers{job="avalanche", instance="b:1", node="1"}
        values: "4x60"
      - series: avalanche_peers_connected{job="avalanche", instance="b:1", node="1"}
        values: "4x60"
    alert_rule_test:
      - alertname: AvalanchePeersAway
        eval_time: 14s
        exp_alerts: []
      - alertname: AvalanchePeersAway
        eval_time: 15s
        exp_alerts:
          - exp_labels:
              severity: warning
              route: ticket
              system: avalanche
              job: avalanche
              instance: a:1
              node: "0"
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Process 0 (a:1) lacks 1 of its peers. Every node that they host is missing in polls and checkpoints; with a third of the stake away finality stops. /peers says which.
              drill: avalanche/drills/process-killed
              measures: missing peers
              runbook_url: docs/runbooks/AvalanchePeersAway.md
              summary: Process 0 is not connected to all others.
      - alertname: AvalanchePeersAway
        eval_time: 31s
        exp_alerts: []
  - name: AvalancheMessageRefused, a peer sends what nobody can read
    interval: 1s
    input_series:
      - series: avalanche_message_refused_total{job="avalanche", instance="a:1", node="0", reason="malformed"}
        values: 0x9 4x20
      - series: avalanche_message_refused_total{job="avalanche", instance="a:1", node="0", reason="signature"}
        values: "0x60"
    alert_rule_test:
      - alertname: AvalancheMessageRefused
        eval_time: 9s
        exp_alerts: []
      - alertname: AvalancheMessageRefused
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
              instance: a:1
              node: "0"
              reason: malformed
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: "Messages of peers that process 0 (a:1) left out, by what was wrong (malformed): 4. A process has another version, or its keys are in other hands. Look for `refused` in the log: it names the peer."
              drill: avalanche/drills/misbehaviour
              measures: refused messages
              runbook_url: docs/runbooks/AvalancheMessageRefused.md
              stays: the count is kept until the process restarts
              summary: Process 0 receives and refuses invalid messages.
  - name: AvalancheMessageRefused, votes are left out for want of time
    interval: 1s
    input_series:
      - series: avalanche_message_refused_total{job="avalanche", instance="a:1", node="0", reason="overload"}
        values: 0+10x60
      - series: avalanche_message_refused_total{job="avalanche", instance="a:1", node="0", reason="malformed"}
        values: "0x60"
    alert_rule_test:
      - alertname: AvalancheMessageRefused
        eval_time: 40s
        exp_alerts: []
  - name: AvalancheLagging, a process stands still from 10 s to 30 s, and then catches up
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: 0+1x60
      - series: avalanche_checkpoint_height{job="avalanche", instance="b:1", node="1"}
        values: 0+1x10 10x19 31+1x30
    alert_rule_test:
      - alertname: AvalancheLagging
        eval_time: 20s
        exp_alerts: []
      - alertname: AvalancheLagging
        eval_time: 21s
        exp_alerts:
          - exp_labels:
              severity: warning
              route: ticket
              system: avalanche
              job: avalanche
              instance: b:1
              node: "1"
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: Process 1 (b:1) is 11 checkpoints behind, so that its nodes are as good as away. Its processor or its disk is too slow for what it hosts, or it does not catch up after a start.
              drill: avalanche/drills/lagging
              measures: checkpoints behind
              runbook_url: docs/runbooks/AvalancheLagging.md
              export_expr: |
                max by (job) (avalanche_checkpoint_height{job="avalanche"} offset 1s)
                  - on (job) group_right () avalanche_checkpoint_height{job="avalanche"} > 5
              summary: Process 1 does not keep up with the others.
      - alertname: AvalancheLagging
        eval_time: 32s
        exp_alerts: []
  - name: AvalancheLagging, a process is down and comes back with what it has missed
    interval: 1s
    input_series:
      - series: avalanche_checkpoint_height{job="avalanche", instance="a:1", node="0"}
        values: 0+3x60
      - series: avalanche_checkpoint_height{job="avalanche", instance="b:1", node="1"}
        values: 0+3x10 _x10 30 40 50 69+3x30
    alert_rule_test:
      - alertname: AvalancheLagging
        eval_time: 15s
        exp_alerts: []
      - alertname: AvalancheLagging
        eval_time: 26s
        exp_alerts: []
  - name: AvalancheMetricsMissing, all processes are gone from 20 s on
    interval: 1s
    input_series:
      - series: avalanche_hosted_nodes{job="avalanche", instance="a:1", node="0"}
        values: 30x19 _x60
      - series: avalanche_hosted_nodes{job="avalanche", instance="b:1", node="1"}
        values: 30x19 _x60
    alert_rule_test:
      - alertname: AvalancheMetricsMissing
        eval_time: 33s
        exp_alerts: []
      - alertname: AvalancheMetricsMissing
        eval_time: 34s
        exp_alerts:
          - exp_labels:
              severity: critical
              route: page
              system: avalanche
              job: avalanche
            exp_annotations:
              dashboard_url: d/gameday-avalanche
              description: avalanche_hosted_nodes has been missing on all processes for at least 10 s, so no other rule on them can fire. All are down, or Prometheus reaches none. Look at `up{job="avalanche"}`.
              drill: avalanche/drills/all-paused
              runbook_url: docs/runbooks/AvalancheMetricsMissing.md
              summary: No process of QR-Avalanche exports anything.
  - name: AvalancheMetricsMissing, one process is gone
    interval: 1s
    input_series:
      - series: avalanche_hosted_nodes{job="avalanche", instance="a:1", node="0"}
        values: 30x19 _x60
      - series: avalanche_hosted_nodes{job="avalanche", instance="b:1", node="1"}
        values: "30x90"
    alert_rule_test:
      - alertname: AvalancheMetricsMissing
        eval_time: 60s
        exp_alerts: []
