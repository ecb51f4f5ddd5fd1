<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="32" failures="2" errors="1" time="55.585">
  <testsuite name="gameday.store.crash" tests="32" failures="2" errors="1" time="55.585" skipped="26" timestamp="2027-01-05T21:56:03" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215603Z-crash-aa52"/>
      <property name="seed" value="2773863307"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="node 0 exited with code 7 after it was paused, and the service did not recover."/>
      <property name="Throughput" value="6.24/s"/>
      <property name="p50" value="0 s"/>
      <property name="p95" value="1.87 s"/>
      <property name="p99" value="2 s"/>
      <property name="max" value="2 s"/>
      <property name="Availability" value="41.81 %"/>
    </properties>
    <testcase classname="gameday.store.crash" name="LoadMetricsMissing silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="GamedayMetricsMissing silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="WorkerDead silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 1" time="0.000"><failure type="fail" message="node 0 exited with code 7 10s after the load began, after the fault &quot;fault&quot; (pause node:0); its log shows no cause (if that is expected, set `may_exit: [node:0]` in the scenario)">node 0 exited with code 7 10s after the load began, after the fault &quot;fault&quot; (pause node:0); its log shows no cause (if that is expected, set `may_exit: [node:0]` in the scenario)</failure></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 2" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (pause node:0): 13.9 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (pause node:0): 13.9 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 3" time="0.000"><error type="inconclusive" message="177 of 232 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">177 of 232 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.crash" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.crash" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.crash" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of store has no `connect`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.crash" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.crash" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.crash" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.crash" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
