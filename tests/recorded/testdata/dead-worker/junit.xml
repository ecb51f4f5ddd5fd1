<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="29" failures="1" errors="0" time="39.619">
  <testsuite name="gameday.store.dead-worker" tests="29" failures="1" errors="0" time="39.619" skipped="26" timestamp="2027-01-05T21:57:21" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215721Z-dead-worker-ba34"/>
      <property name="seed" value="1480066713"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="A node has no worker."/>
      <property name="Throughput" value="14/s"/>
      <property name="p50" value="942 µs"/>
      <property name="p95" value="2 s"/>
      <property name="p99" value="2 s"/>
      <property name="max" value="2 s"/>
      <property name="Availability" value="93.36 %"/>
    </properties>
    <testcase classname="gameday.store.dead-worker" name="LoadMetricsMissing silent" time="19.462"></testcase>
    <testcase classname="gameday.store.dead-worker" name="GamedayMetricsMissing silent" time="19.462"></testcase>
    <testcase classname="gameday.store.dead-worker" name="WorkerDead silent" time="19.462"><failure type="fail" message="fired for 11.1 s (+8.4 s to +19.5 s), 325 ms after the fault &quot;fault&quot; was over; lowest value 0 of `store_workers`, limit 1, at node 0 (127.0.0.1:23332)">fired for 11.1 s (+8.4 s to +19.5 s), 325 ms after the fault &quot;fault&quot; was over; lowest value 0 of `store_workers`, limit 1, at node 0 (127.0.0.1:23332)

expr: store_workers &lt; 1
for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.store.dead-worker" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of store has no `connect`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
