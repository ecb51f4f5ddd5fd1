<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="30" failures="1" errors="0" time="66.177">
  <testsuite name="gameday.store.stale-alone" tests="30" failures="1" errors="0" time="66.177" skipped="26" timestamp="2027-01-05T22:00:01" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220001Z-stale-alone-3995"/>
      <property name="seed" value="2073951879"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="k6 crossed the threshold `count==0` on stale_answers: it was 3"/>
      <property name="Throughput" value="14.9/s"/>
      <property name="p50" value="5.16 ms"/>
      <property name="p95" value="18 ms"/>
      <property name="p99" value="24.2 ms"/>
      <property name="max" value="32.2 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.store.stale-alone" name="LoadMetricsMissing silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="GamedayMetricsMissing silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="WorkerDead silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="the run as a whole, 1" time="0.000"><failure type="fail" message="k6 crossed the threshold `count==0` on stale_answers: it was 3">k6 crossed the threshold `count==0` on stale_answers: it was 3</failure></testcase>
    <testcase classname="gameday.store.stale-alone" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of store has no `connect`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of store has no `checkers`</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
