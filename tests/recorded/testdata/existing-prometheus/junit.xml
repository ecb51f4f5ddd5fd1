<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="29" failures="0" errors="0" time="20.000">
  <testsuite name="gameday.shop.shop-smoke" tests="29" failures="0" errors="0" time="20.000" skipped="27" timestamp="2027-01-05T22:08:46" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220906Z-shop-smoke-eba6"/>
      <property name="seed" value="1010280419"/>
      <property name="gameday" value="0.7.0"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="Both criteria were met, with no faults injected."/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="20.000"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="20.000"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing" time="0.000"><skipped>it fired, but no series matched `up{node!=&quot;&quot;}`: it may have fired only because they are missing: check the labels</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of shop has no `connect`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>it fired, but no series matched `k6_vus`: it may have fired only because they are missing: check the labels</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>it only uses metrics that a run exports about itself (gameday_phase), so it would say nothing about this system</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="NotLinearizable" time="0.000"><skipped>it needs gameday_linearizability_violations, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="BalancesWrong" time="0.000"><skipped>it needs gameday_bank_violations, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="IsolationViolated" time="0.000"><skipped>it needs gameday_isolation_anomalies, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ImpossibleRead" time="0.000"><skipped>it needs gameday_impossible_reads, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="NotConverged" time="0.000"><skipped>it needs gameday_replicas_not_converged, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="AcknowledgedWriteLost" time="0.000"><skipped>it needs gameday_acknowledged_writes_lost, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="MessageLost" time="0.000"><skipped>it needs gameday_messages_lost, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="MessageUnexpected" time="0.000"><skipped>it needs gameday_messages_duplicated, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="MessageReordered" time="0.000"><skipped>it needs gameday_messages_reordered, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LogsDisagree" time="0.000"><skipped>it needs gameday_logs_disagreeing, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="CheckersMissing" time="0.000"><skipped>it needs gameday_checker_pending, but the manifest of shop has no `checkers`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
