# Made by: gameday rules export --format prometheusrule --scenario avalanche/game-day --scrape-interval 1s
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gameday-avalanche
spec:
  groups:
    - name: avalanche_safety
      interval: 1s
      rules:
        - alert: AvalancheConflictingFinality
          expr: sum by (job) (avalanche_evidence_total{job="avalanche", type="certificates"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Two different checkpoints are certified at one height, so conflicting transactions can both be final.
            description: 'Processes hold evidence of conflicting certificates ({{ $value | printf "%.0f" }} in all). That takes more than a third of the stake, signing both. Stop taking transactions, and keep the data directories: the pairs name everybody who signed twice.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheConflictingFinality.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheEquivocation
          expr: sum by (job, type) (avalanche_evidence_total{job="avalanche", type!="certificates"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: A node has signed two contradictory {{ $labels.type }}.
            description: Processes hold evidence of equivocation in {{ $labels.type }} ({{ $value | printf "%.0f" }} pairs in all). Less than a third of the stake may do so without harm; with a third finality can stop, beyond it contradict itself. Look in the logs for `equivocation`, which names the culprit.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheEquivocation.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheAcceptedReversed
          expr: sum by (job) (avalanche_transactions_total{job="avalanche", outcome="reversed"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Transactions were accepted, and then a rival became final.
            description: '{{ $value | printf "%.0f" }} accepted transactions were reversed. Clients that relied on "accepted" were told something that is no longer true. More than 15 % of the stake is hostile. Up to 30 % "confirmed" is still safe, and below a third "final": act on these only, until they are found.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheAcceptedReversed.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheConfirmedReversed
          expr: sum by (job) (avalanche_confirmed_reversed_total{job="avalanche"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Transactions were confirmed, and then a rival became final.
            description: '{{ $value | printf "%.0f" }} confirmed transactions were reversed. More than 30 % of the stake is hostile, and beyond a third not even "final" is safe. Stop taking transactions until they are found.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheConfirmedReversed.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheCorruptRecord
          expr: sum by (job, instance, node) (avalanche_corrupt_records_total{job="avalanche"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Process {{ $labels.node }} has stored records that do not verify.
            description: '{{ $value | printf "%.0f" }} records read from the archive of process {{ $labels.node }} ({{ $labels.instance }}) are not what was stored. It asks the others for what it needs of them. Suspect its disk: check the whole archive, and replace it.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheCorruptRecord.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
    - name: avalanche_liveness
      interval: 1s
      rules:
        - alert: AvalancheFinalityStalled
          expr: |-
            max by (job) (delta(avalanche_checkpoint_height{job="avalanche"}[20s])) <= 0
              and on (job) max by (job) (avalanche_unfinal_age_seconds{job="avalanche"}) > 10
          for: 2s
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Nothing becomes final any more, although transactions wait for it.
            description: "No process has seen a new checkpoint for 20 s. A third of the stake or more is away, silent or withholds its ballots. Nothing unsafe happens meanwhile. Count the processes that are up and connected: more than two thirds of the stake are needed."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheFinalityStalled.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheFinalitySlow
          expr: |-
            histogram_quantile(0.95, sum by (job, le) (rate(avalanche_finality_seconds_bucket{job="avalanche"}[15s])))
              > 15
          for: 5s
          labels:
            severity: warning
            route: ci
            system: avalanche
          annotations:
            summary: Transactions become final later than the objective allows.
            description: "One transaction in twenty takes {{ $value | humanizeDuration }} or more from its submission to its finality. Leaders that are away cost up to a view each: look at the view and at the peers. Otherwise a processor is the limit."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheFinalitySlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheAcceptanceSlow
          expr: |-
            histogram_quantile(0.95, sum by (job, le) (rate(avalanche_acceptance_seconds_bucket{job="avalanche"}[15s])))
              > 0.25
          for: 5s
          labels:
            severity: warning
            route: ci
            system: avalanche
          annotations:
            summary: Transactions are accepted later than the objective allows.
            description: "One transaction in twenty takes {{ $value | humanizeDuration }} or more from its submission to its acceptance. Nodes that reject or do not answer cost polls: look at the polls that timed out, and at who is away."
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheAcceptanceSlow.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
    - name: avalanche_processes
      interval: 1s
      rules:
        - alert: AvalanchePeersAway
          expr: avalanche_peers{job="avalanche"} - avalanche_peers_connected{job="avalanche"} > 0
          for: 5s
          labels:
            severity: warning
            route: ticket
            system: avalanche
          annotations:
            summary: Process {{ $labels.node }} is not connected to all others.
            description: Process {{ $labels.node }} ({{ $labels.instance }}) lacks {{ $value | printf "%.0f" }} of its peers. Every node that they host is missing in polls and checkpoints; with a third of the stake away finality stops. /peers says which.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalanchePeersAway.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheMessageRefused
          expr: sum by (job, instance, node, reason) (avalanche_message_refused_total{job="avalanche", reason=~"malformed|signature|sender"}) > 0
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: Process {{ $labels.node }} receives and refuses invalid messages.
            description: 'Messages of peers that process {{ $labels.node }} ({{ $labels.instance }}) left out, by what was wrong ({{ $labels.reason }}): {{ $value | printf "%.0f" }}. A process has another version, or its keys are in other hands. Look for `refused` in the log: it names the peer.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheMessageRefused.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheLagging
          expr: |-
            max by (job) (avalanche_checkpoint_height{job="avalanche"})
              - on (job) group_right () avalanche_checkpoint_height{job="avalanche"} > 5
          for: 5s
          labels:
            severity: warning
            route: ticket
            system: avalanche
          annotations:
            summary: Process {{ $labels.node }} does not keep up with the others.
            description: Process {{ $labels.node }} ({{ $labels.instance }}) is {{ $value | printf "%.0f" }} checkpoints behind, so that its nodes are as good as away. Its processor or its disk is too slow for what it hosts, or it does not catch up after a start.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheLagging.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
        - alert: AvalancheMetricsMissing
          expr: absent_over_time(avalanche_hosted_nodes{job="avalanche"}[10s])
          for: 5s
          labels:
            severity: critical
            route: page
            system: avalanche
          annotations:
            summary: No process of QR-Avalanche exports anything.
            description: avalanche_hosted_nodes has been missing on all processes for at least 10 s, so no other rule on them can fire. All are down, or Prometheus reaches none. Look at `up{job="avalanche"}`.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheMetricsMissing.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
    - name: avalanche_capacity
      interval: 1s
      rules:
        - alert: AvalancheOverloaded
          expr: sum by (job) (rate(avalanche_refused_total{job="avalanche", reason="overload"}[5s])) > 0
          for: 2s
          labels:
            severity: warning
            route: ticket
            system: avalanche
          annotations:
            summary: Transactions are refused because processes have too much to do.
            description: '{{ $value | printf "%.1f" }} requests a second are refused as overload. They have no effect, and clients may send them again. Lower the rate, or add processors.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvalancheOverloaded.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-avalanche"
    - name: avalanche_indicators
      interval: 1s
      rules:
        - record: job:avalanche_final_transactions:rate15s
          expr: sum by (job) (rate(avalanche_transactions_total{job="avalanche", outcome="final"}[15s]))
        - record: job:avalanche_polls:timeout_ratio15s
          expr: |-
            sum by (job) (rate(avalanche_polls_total{job="avalanche", outcome="timeout"}[15s]))
              / sum by (job) (rate(avalanche_polls_total{job="avalanche"}[15s]))
    - name: cluster_nodes
      interval: 1s
      rules:
        - record: job:cluster_targets:count
          expr: count by (job) (up{job="avalanche"})
        - record: job:cluster_targets:median10m
          expr: floor(quantile_over_time(0.5, job:cluster_targets:count{job="avalanche"}[10m]))
        - record: job:cluster_targets:expected
          expr: max_over_time(job:cluster_targets:median10m{job="avalanche"}[1d])
        - alert: ClusterNodeDown
          expr: up{job="avalanche"} == 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: avalanche
            cause: unreachable
          annotations:
            summary: A node of {{ $labels.job }} does not answer at {{ $labels.instance }}.
            description: Prometheus has had no metrics from it for 5 s. It is dead, paused or cut off, and the cluster has one node less to spare. Look at whether its process runs, and at the end of its log.
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=avalanche"
        - alert: ClusterNodeDown
          expr: |-
            job:cluster_targets:expected{job="avalanche"}
              - (job:cluster_targets:count{job="avalanche"} or 0 * job:cluster_targets:expected{job="avalanche"}) > 0
          for: 5s
          labels:
            severity: critical
            route: page
            system: avalanche
            cause: vanished
          annotations:
            summary: A node of {{ $labels.job }} has vanished from service discovery.
            description: 'Nodes that are no longer targets of Prometheus: {{ $value | printf "%.0f" }}. A pod was deleted or cannot be scheduled, or a target was removed. Look at which series of `up` have ended.'
            runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClusterNodeDown.md"
            dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-cluster?var-job=avalanche"
