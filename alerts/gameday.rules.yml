# Rules for every system under test: is the load what the scenario says, is anything measured at all, and do the clients get
# what the objectives promise? They read what k6 and the orchestrator export, so they have a meaning during a run only; on-call
# rules that need neither are in <system>.rules.yml. See README.md for the table and the habits.
groups:
  - name: gameday
    rules:
      # 99.9 % of fewer than 1,000 operations allows not even one failure: then there is no value, and a criterion that needs it
      # is inconclusive. 15 s at 70 operations a second are enough.
      - record: run:operations:success_ratio15s
        expr: |
          sum by (run_id) (increase(k6_operations_total{outcome="ok"}[15s]))
            / sum by (run_id) (increase(k6_operations_total[15s]))
          and sum by (run_id) (increase(k6_operations_total[15s])) >= 1000

      - alert: AvailabilityBelowObjective
        expr: run:operations:success_ratio15s < on () group_left () gameday_objective_availability_ratio
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Clients get fewer answers than the availability objective allows.
          description: >-
            {{ $value | humanizePercentage }} of the operations of the last 15 s succeeded within their deadline, retries included.
            Look at which node and which outcome the failed attempts have (k6_attempts_total).
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvailabilityBelowObjective.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      - alert: RecoveryTooSlow
        expr: |
          (gameday_recovery_seconds or gameday_recovering_seconds)
            > on () group_left () gameday_objective_recovery_seconds
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The system takes longer to recover from the fault {{ $labels.fault }} than the objective allows.
          description: >-
            {{ $value | humanizeDuration }} passed from the injection until clients were served again, or from the heal until every
            node was ready. Look at which node answers /ready with what reason, and at its log since the fault was healed.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/RecoveryTooSlow.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-faults"
          drill: kv/drills/no-majority

      - alert: TargetMissing
        expr: (sum(up{node!=""}) or vector(0)) < on () gameday_nodes_expected
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Fewer nodes answer Prometheus than the cluster has.
          description: >-
            Nodes that answer: {{ $value | printf "%.0f" }}. A node is down, or it is no longer scraped and whatever it does goes unseen. Look at
            `up == 0`, and for a node that is not listed there at all, at the target file.
          measures: nodes that answer
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/TargetMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      # For systems with `connect`. An old leader needs a moment to learn of its successor.
      - alert: TwoLeaders
        expr: sum(gameday_role_leader) > 1
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: More than one node acts as the leader.
          description: >-
            Nodes that say they are the leader: {{ $value | printf "%.0f" }}. Each may acknowledge writes that the others never get. Look at
            gameday_role_leader for which nodes, and at why the old leader has not stepped down.
          measures: leaders
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/TwoLeaders.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-faults"
          drill: messages/drills/two-leaders

      # Counters of k6 end with k6: the last value is looked at for 4 s, or the last second of the load would be in no evaluation.
      - alert: LoadIterationsDropped
        expr: |
          (sum(last_over_time(k6_dropped_iterations_total[4s])) or vector(0))
            > on () (sum(max by (run_id, segment) (last_over_time(k6_planned_operations[4s]))) * on () (1 - gameday_objective_availability_ratio))
        labels: { severity: warning, route: ci, system: gameday }
        annotations:
          summary: k6 did not start all the operations that the profile asks for.
          description: >-
            {{ $value | printf "%.0f" }} operations were not started, more than may fail: the load was not the one of the scenario, and
            failures may hide in what was never asked. Look at k6_vus against k6_vus_max and at the processor of this machine.
          measures: operations not started
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/LoadIterationsDropped.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/load-silent
          stays: what was not started is not made up for; the count is kept for the rest of the run

      - alert: LoadMetricsMissing
        expr: (gameday_phase{phase="loading"} == 1) and on () absent_over_time(k6_vus[10s])
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The load should be running, but k6 sends nothing.
          description: >-
            Nothing has arrived from k6 for at least 10 s, so no rule on latency, availability or stale reads can fire. k6 has
            stopped, or its remote write does not arrive. Look at the log of k6.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/LoadMetricsMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/load-silent
          watches: the test, not the system

      - alert: ClientChecksMissing
        expr: |
          (sum by (run_id) (rate(k6_operations_total{operation="read", outcome="ok"}[10s])) > 0)
            unless on (run_id) (sum by (run_id) (rate(k6_client_checks_total[10s])) > 0)
        for: 10s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Reads succeed, but the load does not check their results.
          description: >-
            {{ $value | printf "%.1f" }} reads a second and not one check: the silence of the rules on stale reads says nothing. The
            load script does not call `check()`, or every read is answered by something that is not the system.
          measures: unchecked reads
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClientChecksMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/careless-load
          watches: the test, not the system

      - alert: GamedayMetricsMissing
        expr: absent_over_time(gameday_phase[10s])
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The orchestrator exports nothing, so no rule knows its objective.
          description: >-
            gameday_phase has been missing for at least 10 s, and the objectives with it: comparisons with an objective that does not
            exist are silent. The orchestrator has ended, or Prometheus does not reach it. Look at `up{job="gameday"}`.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/GamedayMetricsMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/orchestrator-silent
          watches: the test, not the system

  - name: gameday_clients
    rules:
      # No value before the first check: without one the silence of StaleRead and WriteDuplicated would say nothing.
      - record: run:stale_reads:checked
        expr: |
          max by (run_id, segment) (last_over_time(k6_stale_reads_total[4s]))
            and max by (run_id, segment) (last_over_time(k6_client_checks_total[4s])) > 0
      - record: run:duplicate_writes:checked
        expr: |
          max by (run_id, segment) (last_over_time(k6_duplicate_writes_total[4s]))
            and max by (run_id, segment) (last_over_time(k6_repeated_writes_total[4s])) > 0

      - alert: WriteLatencyHigh
        expr: |
          histogram_quantile(0.99, sum by (run_id) (rate(k6_operation_duration_seconds{operation="write"}[5s])))
            > on () group_left () gameday_objective_write_p99_seconds
        for: 10s
        labels: { severity: warning, route: ci, system: gameday }
        annotations:
          summary: Writes take longer than the objective allows.
          description: >-
            The slowest hundredth of the writes takes {{ $value | humanizeDuration }} or more, as the clients see it, retries included.
            Look at whether one node is slow or all are, and at their disks.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/WriteLatencyHigh.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      - alert: ReadLatencyHigh
        expr: |
          histogram_quantile(0.99, sum by (run_id) (rate(k6_operation_duration_seconds{operation="read"}[5s])))
            > on () group_left () gameday_objective_read_p99_seconds
        for: 10s
        labels: { severity: warning, route: ci, system: gameday }
        annotations:
          summary: Linearizable reads take longer than the objective allows.
          description: >-
            The slowest hundredth of the reads takes {{ $value | humanizeDuration }} or more, as the clients see it, retries included.
            Look at whether one node is slow or all are, and at their processors.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ReadLatencyHigh.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      - alert: StaleRead
        expr: run:stale_reads:checked > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged write was not visible to a later linearizable read.
          description: >-
            Reads that did not show what had been acknowledged to the same client before: {{ $value | printf "%.0f" }}. A write was
            lost, or a node answered with old data. Keep the data directories and stop writing.
          measures: stale reads
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/StaleRead.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: one violation is enough; the count is kept for the rest of the run

      - alert: WriteDuplicated
        expr: run:duplicate_writes:checked > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A write that was sent twice with one Idempotency-Key took effect twice.
          description: >-
            Repeated writes that were answered with another entry than the first time: {{ $value | printf "%.0f" }}. Retries are no
            longer safe. Look at how many keys the nodes remember, and for how long.
          measures: duplicated writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/WriteDuplicated.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/misbehaviour
          stays: one violation is enough; the count is kept for the rest of the run

  - name: gameday_checkers
    rules:
      - alert: NotLinearizable
        # The result exists only after the load. Until then the pending checker supplies 0. `== 1` keeps that from counting as a default:
        # without a result the first series is missing, and the criterion is inconclusive (docs/adr/0003).
        expr: |
          (gameday_linearizability_violations or on () 0 * (gameday_checker_pending{checker="linearizability"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: What the clients saw is not linearizable.
          description: >-
            Entries whose operations are not linearizable: {{ $value | printf "%.0f" }}. A read was stale, a write was lost, or one took effect
            twice. The smallest set of operations that contradict each other is in run.json, checkers.linearizability.violations.
          measures: entries that are not linearizable
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/NotLinearizable.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and what was seen does not change

      - alert: IsolationViolated
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_isolation_anomalies or on () 0 * (gameday_checker_pending{checker="transactions"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Transactions were not isolated as the system claims.
          description: >-
            Anomalies that the claimed isolation level forbids: {{ $value | printf "%.0f" }}. The smallest of each type is in the report,
            and in run.json, checkers.transactions.anomalies.
          measures: forbidden anomalies
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/IsolationViolated.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: transactions/drills/interleaved
          stays: the load is over, and what was seen does not change

      - alert: ImpossibleRead
        # For systems whose reads may be behind. The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_impossible_reads or on () 0 * (gameday_checker_pending{checker="reads"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A client read a value that the node cannot have had.
          description: >-
            Reads that were not possible at their time: {{ $value | printf "%.0f" }}. A node showed what nobody had written, or forgot what it had acknowledged.
            The first of them are in run.json, checkers.reads.impossible.
          measures: impossible reads
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ImpossibleRead.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: counter/drills/misbehaviour
          stays: the load is over, and what was seen does not change

      - alert: StatesDiverged
        # Until the states were compared, the pending checker supplies the healthy value: 1 hash.
        expr: |
          (gameday_state_hashes_distinct or on () gameday_checker_pending{checker="states"} == 1) > 1
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The nodes hold different data, although all have applied the same.
          description: >-
            Different states at one index after the load: {{ $value | printf "%.0f" }}. Which node holds which is in run.json,
            checkers.states.
          measures: different states
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/StatesDiverged.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and states that differ stay so

      - alert: NotConverged
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_replicas_not_converged or on () 0 * (gameday_checker_pending{checker="convergence"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A replica stays different from the others.
          description: >-
            Replicas that answer, differ and make no progress after the load: {{ $value | printf "%.0f" }}. Which ones, and in what they
            differ, is in run.json, checkers.convergence.
          measures: replicas that do not converge
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/NotConverged.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: graph/drills/stuck
          stays: the load is over, and the replicas are not looked at again

      - alert: OwnCheckerFailed
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_own_checker_findings or on () 0 * (gameday_checker_pending{checker="own"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A checker of the manifest has found something wrong.
          description: >-
            Findings of the manifest's ownCheckers: {{ $value | printf "%.0f" }}. Their words are in run.json, checkers.own.checks.
          measures: findings
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/OwnCheckerFailed.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: transactions/drills/lost-append
          stays: the load is over, and what was seen does not change

      - alert: AcknowledgedWriteLost
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_acknowledged_writes_lost or on () 0 * (gameday_checker_pending{checker="durability"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged write is lost.
          description: >-
            Acknowledged writes of which nothing is left after the load, and which nothing can have replaced: {{ $value | printf "%.0f" }}.
            Which ones, by whom they were acknowledged and what is there instead is in run.json, checkers.durability.lost.
          measures: lost writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AcknowledgedWriteLost.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and what is lost does not come back

      - alert: MessageLost
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_messages_lost or on () 0 * (gameday_checker_pending{checker="message_delivery"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged message is lost.
          description: >-
            Acknowledged messages that no node has in its log, or that their queue never gave: {{ $value | printf "%.0f" }}.
            Each is in lost-messages.ndjson in the directory of the run.
          measures: lost messages
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/MessageLost.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/lost
          stays: the load is over, and what is lost does not come back

      - alert: MessageUnexpected
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_messages_duplicated + gameday_messages_never_sent or on () 0 * (gameday_checker_pending{checker="message_integrity"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A message is duplicated, or was never sent.
          description: >-
            Messages that came more often than they were sent: {{ $value | printf "%.0f" }}.
            Examples are in run.json, checkers.message_integrity.
          measures: unexpected messages
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/MessageUnexpected.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/duplicated
          stays: the load is over, and the messages have been delivered

      - alert: MessageReordered
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_messages_reordered or on () 0 * (gameday_checker_pending{checker="message_order"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Messages are out of order.
          description: >-
            Messages that came after one that was sent when they had been acknowledged: {{ $value | printf "%.0f" }}.
            Examples are in run.json, checkers.message_order.
          measures: messages out of order
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/MessageReordered.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/reordered
          stays: the load is over, and the order stays as it is

      - alert: LogsDisagree
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_logs_disagreeing or on () 0 * (gameday_checker_pending{checker="log_agreement"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The nodes disagree on a log.
          description: >-
            Logs whose copies differ after the load, and have stopped changing: {{ $value | printf "%.0f" }}.
            Where they differ is in run.json, checkers.log_agreement.
          measures: logs that differ
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/LogsDisagree.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/diverged
          stays: the load is over, and copies that differ stay so

      - alert: CheckersMissing
        expr: gameday_checker_pending < 1
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The checker "{{ $labels.checker }}" has no result, so nothing is proven.
          description: >-
            The load is over and there will be no result: no history was recorded, it proves nothing (the clock stepped, k6 was cut off), the nodes
            do not agree on an index, or the time ran out. Why is in run.json, checkers.problems.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CheckersMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/careless-load
          watches: the test, not the system
          stays: the load is over, and there will be no result
