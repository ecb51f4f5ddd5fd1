<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="28" failures="0" errors="0" time="29.602">
  <testsuite name="gameday.backed.backed-db-slow" tests="28" failures="0" errors="0" time="29.602" skipped="25" timestamp="2027-01-05T22:34:52" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223452Z-backed-db-slow-a7d7"/>
      <property name="seed" value="458472484"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service recovered after db was slowed down, but no alert would fire."/>
      <property name="Throughput" value="20/s"/>
      <property name="p50" value="3.86 ms"/>
      <property name="p95" value="561 ms"/>
      <property name="p99" value="1.01 s"/>
      <property name="max" value="1.01 s"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.backed.backed-db-slow" name="RecoveryTooSlow silent outside faults" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="TargetMissing silent outside faults" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="DatabaseAway silent outside faults, time stretched" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of backed has no `connect`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of backed has no `checkers`</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
