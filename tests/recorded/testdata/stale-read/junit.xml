<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="31" failures="1" errors="2" time="35.342">
  <testsuite name="gameday.shop.shop-smoke" tests="31" failures="1" errors="2" time="35.342" skipped="25" timestamp="2027-01-05T21:51:36" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215136Z-shop-smoke-1da8"/>
      <property name="seed" value="1782821667"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="An acknowledged write was not visible to a later linearizable read."/>
      <property name="Throughput" value="8.63/s"/>
      <property name="p50" value="4.3 ms"/>
      <property name="p95" value="9.81 ms"/>
      <property name="p99" value="15.4 ms"/>
      <property name="max" value="18 ms"/>
      <property name="Availability" value="87.34 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="StaleRead silent" time="12.753"><failure type="fail" message="fired for 10 s (+2.2 s to +12.2 s); stale reads: up to 18">fired for 10 s (+2.2 s to +12.2 s); stale reads: up to 18

expr: run:stale_reads:checked &gt; 0
for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="10 of 79 operations failed, and no alert or threshold covers that: set the `availability` objective">10 of 79 operations failed, and no alert or threshold covers that: set the `availability` objective</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="the run does not show the service healthy at its end: from +0:06 on, without a fault or a rise in load: 30 % of the operations failed; make the load longer">the run does not show the service healthy at its end: from +0:06 on, without a fault or a rise in load: 30 % of the operations failed; make the load longer</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of shop has no `connect`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteDuplicated" time="0.000"><skipped>no series matched `run:duplicate_writes:checked`, so the alert could not have fired</skipped></testcase>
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
