<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="31" failures="1" errors="1" time="34.591">
  <testsuite name="gameday.store.half-fail" tests="31" failures="1" errors="1" time="34.591" skipped="26" timestamp="2027-01-05T22:29:55" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T222955Z-half-fail-3aff"/>
      <property name="seed" value="4081506698"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after node 0 was killed."/>
      <property name="Throughput" value="8.53/s"/>
      <property name="p50" value="631 µs"/>
      <property name="p95" value="2.49 ms"/>
      <property name="p99" value="4.04 ms"/>
      <property name="max" value="13.5 ms"/>
      <property name="Availability" value="56.81 %"/>
    </properties>
    <testcase classname="gameday.store.half-fail" name="LoadMetricsMissing silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="GamedayMetricsMissing silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="WorkerDead silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (kill node:0): 13 s later, 50 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (kill node:0): 13 s later, 50 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.half-fail" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="84 of 227 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">84 of 227 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.half-fail" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of store has no `connect`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
