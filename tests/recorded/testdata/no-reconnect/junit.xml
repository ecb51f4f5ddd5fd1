<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="31" failures="1" errors="1" time="36.068">
  <testsuite name="gameday.store.no-reconnect" tests="31" failures="1" errors="1" time="36.068" skipped="26" timestamp="2027-01-05T21:49:27" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T214927Z-no-reconnect-e914"/>
      <property name="seed" value="2472013473"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after db was killed."/>
      <property name="Throughput" value="3.84/s"/>
      <property name="p50" value="1.02 ms"/>
      <property name="p95" value="8.6 ms"/>
      <property name="p99" value="18.4 ms"/>
      <property name="max" value="118 ms"/>
      <property name="Availability" value="25.58 %"/>
    </properties>
    <testcase classname="gameday.store.no-reconnect" name="LoadMetricsMissing silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="GamedayMetricsMissing silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="WorkerDead silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (kill db): 13 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (kill db): 13 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.no-reconnect" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="152 of 211 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">152 of 211 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of store has no `connect`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
