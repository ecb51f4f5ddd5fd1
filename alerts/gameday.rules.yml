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
          summary: Availability is below the objective.
          description: >-
            In the last 15 s, {{ $value | humanizePercentage }} of the operations succeeded within their deadline, retries included.
            Check k6_attempts_total by node and outcome.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AvailabilityBelowObjective.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      - alert: RecoveryTooSlow
        expr: |
          (gameday_recovery_seconds or gameday_recovering_seconds)
            > on () group_left () gameday_objective_recovery_seconds
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Recovery from the fault {{ $labels.fault }} takes longer than the objective allows.
          description: >-
            Recovery took {{ $value | humanizeDuration }}. That is the length of the outage, or the time from the heal until
            clients were served and every node was ready. Check which node was not ready, and read its log from the heal on.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/RecoveryTooSlow.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-faults"
          drill: kv/drills/no-majority

      - alert: TargetMissing
        expr: (sum(up{node!=""}) or vector(0)) < on () gameday_nodes_expected
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A node is down or not being scraped.
          description: >-
            Nodes up: {{ $value | printf "%.0f" }}. Check `up == 0`. If a node has no `up` series at all, check the target file.
          measures: nodes that answer
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/TargetMissing.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      # For systems with `connect`. An old leader needs a moment to learn of its successor.
      - alert: TwoLeaders
        expr: sum by (shard) (gameday_role_leader) > 1
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: More than one node acts as the leader.
          description: >-
            {{ $value | printf "%.0f" }} nodes claim to be the leader{{ with $labels.shard }} of shard {{ . }}{{ end }}. Each may acknowledge writes that the others never receive.
            gameday_role_leader shows which nodes; check why the old leader has not stepped down.
          measures: leaders
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/TwoLeaders.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-faults"
          drill: messages/drills/two-leaders

      # Gameday can tell the growth of memory only after 2 min of load. The first branch and the range are for the verdict: without a value
      # for memory, silence is no pass, and the first 150 s without one are no gap.
      - alert: ResourceRunningOut
        expr: |
          last_over_time(gameday_member_time_to_limit_seconds{resource="memory"}[150s]) < on () group_left () gameday_objective_time_to_limit_seconds
            or last_over_time(gameday_member_time_to_limit_seconds[150s]) < on () group_left () gameday_objective_time_to_limit_seconds
        labels: { severity: warning, route: ci, system: gameday }
        annotations:
          summary: "{{ $labels.member }} runs out of {{ $labels.resource }} sooner than the objective allows."
          description: >-
            At the current rate it reaches the limit in {{ $value | humanizeDuration }}. The report shows what grows, and by how much per request.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ResourceRunningOut.md"
          depends_on_speed: never
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-soak"
          drill: growth/drills/leak
          stays: leaked resources are not released, and the last forecast is kept after the load

      # Counters of k6 end with k6: the last value is looked at for 4 s, or the last second of the load would be in no evaluation.
      - alert: LoadIterationsDropped
        expr: |
          (sum(last_over_time(k6_dropped_iterations_total[4s])) or vector(0))
            > on () (sum(max by (run_id, segment) (last_over_time(k6_planned_operations[4s]))) * on () (1 - gameday_objective_availability_ratio))
        labels: { severity: warning, route: ci, system: gameday }
        annotations:
          summary: k6 could not keep up the planned rate.
          description: >-
            Operations that k6 did not start: {{ $value | printf "%.0f" }}. That is more than are allowed to fail, so the lower load may
            hide failures. Compare k6_vus with k6_vus_max, and check this machine's CPU usage.
          measures: operations not started
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/LoadIterationsDropped.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/load-silent
          stays: dropped operations are not retried; the count is kept for the rest of the run

      - alert: LoadMetricsMissing
        expr: (gameday_phase{phase="loading"} == 1) and on () absent_over_time(k6_vus[10s])
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The load should be running, but k6 is sending no metrics.
          description: >-
            k6 has sent no metrics for at least 10 s, so no alert on latency, availability or stale reads can fire. k6 has stopped, or
            its remote write is failing. Check k6's log.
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
            {{ $value | printf "%.1f" }} reads per second succeed and none is checked, so stale reads would go unnoticed. The load
            script does not call `check()`, or something other than the system is answering.
          measures: unchecked reads
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ClientChecksMissing.md"
          depends_on_speed: progress
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/careless-load
          watches: the test, not the system

      - alert: GamedayMetricsMissing
        expr: absent_over_time(gameday_phase[10s])
        for: 5s
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Gameday's own metrics are missing, so alerts on objectives cannot fire.
          description: >-
            gameday_phase and the objectives have been missing for at least 10 s. Gameday has exited, or Prometheus cannot reach it.
            Check `up{job="gameday"}`.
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
            Clients see a p99 write latency of {{ $value | humanizeDuration }}, retries included. Check whether one node is slow or all
            are, then check their disks.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/WriteLatencyHigh.md"
          depends_on_speed: latency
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
            Clients see a p99 read latency of {{ $value | humanizeDuration }}, retries included. Check whether one node is slow or all
            are, then check their CPU usage.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ReadLatencyHigh.md"
          depends_on_speed: latency
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/no-majority

      - alert: StaleRead
        expr: run:stale_reads:checked > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged write was not visible to a later linearizable read.
          description: >-
            Reads that missed the client's own acknowledged write: {{ $value | printf "%.0f" }}. A write was lost, or a node served
            stale data. Stop writing, and keep the data directories.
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
            Retried writes that returned a different entry: {{ $value | printf "%.0f" }}. Retries are no longer safe. Check how many
            idempotency keys the nodes keep, and for how long.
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
            Entries with a non-linearizable history: {{ $value | printf "%.0f" }}. A read was stale, or a write was lost or applied
            twice. For the conflicting operations, see the report or checkers.linearizability.violations in run.json.
          measures: entries that are not linearizable
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/NotLinearizable.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and the history cannot change

      - alert: BalancesWrong
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_bank_violations or on () 0 * (gameday_checker_pending{checker="bank"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Transfers between accounts showed or left wrong balances.
          description: >-
            Wrong reads and final balances: {{ $value | printf "%.0f" }}. For examples, see the report or checkers.bank in run.json.
          measures: wrong reads and balances
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/BalancesWrong.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: bank/drills/half-seen
          stays: the load is over, and the history cannot change

      - alert: IsolationViolated
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_isolation_anomalies or on () 0 * (gameday_checker_pending{checker="transactions"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Transactions violated the claimed isolation level.
          description: >-
            Anomalies that the claimed isolation level forbids: {{ $value | printf "%.0f" }}. For the smallest example of each type, see
            the report or checkers.transactions.anomalies in run.json.
          measures: forbidden anomalies
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/IsolationViolated.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: transactions/drills/interleaved
          stays: the load is over, and the history cannot change

      - alert: ImpossibleRead
        # For systems whose reads may be behind. The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_impossible_reads or on () 0 * (gameday_checker_pending{checker="reads"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A read returned a value that the writes cannot explain.
          description: >-
            Impossible reads: {{ $value | printf "%.0f" }}. A node returned a value that nobody had written, or forgot an acknowledged
            write. For examples, see checkers.reads.impossible in run.json.
          measures: impossible reads
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/ImpossibleRead.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: counter/drills/misbehaviour
          stays: the load is over, and the history cannot change

      - alert: StatesDiverged
        # Until the states were compared, the pending checker supplies the healthy value: 1 hash.
        expr: |
          (gameday_state_hashes_distinct or on () gameday_checker_pending{checker="states"} == 1) > 1
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: Nodes hold different data at the same applied index.
          description: >-
            After the load, the nodes have {{ $value | printf "%.0f" }} different states at the same index. For each node's state, see
            checkers.states in run.json.
          measures: different states
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/StatesDiverged.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and the states will not converge

      - alert: NotConverged
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_replicas_not_converged or on () 0 * (gameday_checker_pending{checker="convergence"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A replica did not converge.
          description: >-
            Replicas that are up but have stopped catching up after the load: {{ $value | printf "%.0f" }}. For the differences, see
            checkers.convergence in run.json.
          measures: replicas that do not converge
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/NotConverged.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: graph/drills/stuck
          stays: the load is over, and the replicas are not checked again

      - alert: OwnCheckerFailed
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_own_checker_findings or on () 0 * (gameday_checker_pending{checker="own"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: One of the manifest's own checkers failed.
          description: >-
            Problems found by the manifest's ownCheckers: {{ $value | printf "%.0f" }}. For their messages, see checkers.own.checks in
            run.json.
          measures: findings
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/OwnCheckerFailed.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: transactions/drills/lost-append
          stays: the load is over, and the history cannot change

      - alert: AcknowledgedWriteLost
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_acknowledged_writes_lost or on () 0 * (gameday_checker_pending{checker="durability"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged write is lost.
          description: >-
            Acknowledged writes lost: {{ $value | printf "%.0f" }}. They were missing after the load, and no other write or delete
            explains that. For the writes and the nodes that acknowledged them, see checkers.durability.lost in run.json.
          measures: lost writes
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/AcknowledgedWriteLost.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/lost-writes
          stays: the load is over, and lost data does not come back

      - alert: MessageLost
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_messages_lost or on () 0 * (gameday_checker_pending{checker="message_delivery"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: An acknowledged message is lost.
          description: >-
            Acknowledged messages lost: {{ $value | printf "%.0f" }}. They are in no node's log, or the queue never delivered them.
            lost-messages.ndjson in the run's directory lists all that are missing, which in a queue may be more.
          measures: lost messages
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/MessageLost.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/lost
          stays: the load is over, and lost data does not come back

      - alert: MessageUnexpected
        # The result exists only after the load: see NotLinearizable.
        expr: |
          (gameday_messages_duplicated + gameday_messages_never_sent or on () 0 * (gameday_checker_pending{checker="message_integrity"} == 1)) > 0
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: A message is duplicated, or was never sent.
          description: >-
            Messages delivered more often than they were sent: {{ $value | printf "%.0f" }}. For examples, see
            checkers.message_integrity in run.json.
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
            Messages out of order: {{ $value | printf "%.0f" }}. Each was overtaken by a message sent after its acknowledgement. For
            examples, see checkers.message_order in run.json.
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
            Logs whose replicas did not converge after the load: {{ $value | printf "%.0f" }}. For the differences, see
            checkers.log_agreement in run.json.
          measures: logs that differ
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/LogsDisagree.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: messages/drills/diverged
          stays: the load is over, and the copies will not converge

      - alert: CheckersMissing
        expr: gameday_checker_pending < 1
        labels: { severity: critical, route: ci, system: gameday }
        annotations:
          summary: The checker "{{ $labels.checker }}" has no result.
          description: >-
            No history was recorded, the history is unusable (the clock stepped or k6 was cut off), the nodes did not agree on an index,
            or the check timed out. For the cause, see checkers.problems in run.json.
          runbook_url: "{{ $externalLabels.runbook_base }}docs/runbooks/CheckersMissing.md"
          dashboard_url: "{{ $externalLabels.dashboard_base }}d/gameday-overview"
          drill: kv/drills/careless-load
          watches: the test, not the system
          stays: the load is over, and there will be no result
