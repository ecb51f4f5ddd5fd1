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
              description: "Pairs of conflicting certificates: 1. More than a third of the stake has signed both. Stop accepting transactions and keep the data directories: the certificates show who signed twice."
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
              description: "Pairs of contradictory ballots: 5. This is harmless below a third of the stake. At a third finality can stall, and above it conflicting transactions can become final. Search the logs for `equivocation` to find the signer."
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
              description: 'Accepted transactions reversed: 1. More than 15 % of the stake is hostile, so clients cannot rely on "accepted". Until the hostile nodes are found, act only on "confirmed" (safe up to 30 %) or "final" (safe below a third).'
              drill: avalanche/drills/accepted-reversed
              measures: reversed transactions
              runbook_url: docs/runbooks/AvalancheAcceptedReversed.md
              stays: the count is kept until the process restarts
              summary: Accepted transactions were reversed by conflicting ones.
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
              description: "Inputs spent twice: 1. Two processes report conflicting transactions as final, so finality is broken or one of them is lying. Keep the data directories, and query every process for both transactions."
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
              description: "Corrupt records on process 1 (b:1): 2. It fetches the ones it needs from its peers. The disk may be failing: verify the whole archive, and replace the disk."
              drill: avalanche/drills/misbehaviour
              measures: corrupt records
              runbook_url: docs/runbooks/AvalancheCorruptRecord.md
              stays: the count is kept until the process restarts
              summary: Process 1 has corrupt records in its archive.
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
              description: "No process has seen a new checkpoint for 20 s. At least a third of the stake is offline or not voting. Safety is not affected. Check which processes are up and connected: finality needs more than two thirds of the stake."
              drill: avalanche/drills/withholding
              measures: new checkpoints
              runbook_url: docs/runbooks/AvalancheFinalityStalled.md
              depends_on_speed: progress
              summary: Finality has stalled while transactions are pending.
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
              description: The p95 time from submission to finality is 4.9s. Each offline leader costs up to one view, so check the view and the peers, then CPU usage.
              drill: avalanche/drills/slow
              runbook_url: docs/runbooks/AvalancheFinalitySlow.md
              depends_on_speed: latency
              summary: Time to finality is above the objective.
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
              description: The p95 time from submission to acceptance is 4.9s. Nodes that reject or ignore polls cause extra rounds. Check for poll timeouts and offline nodes.
              drill: avalanche/drills/slow
              runbook_url: docs/runbooks/AvalancheAcceptanceSlow.md
              depends_on_speed: latency
              summary: Time to acceptance is above the objective.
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
