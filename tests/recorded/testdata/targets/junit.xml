<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="31" failures="1" errors="1" time="33.720">
  <testsuite name="gameday.shop.shop-smoke" tests="31" failures="1" errors="1" time="33.720" skipped="26" timestamp="2027-01-05T21:57:44" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215744Z-shop-smoke-8b11"/>
      <property name="seed" value="1507456071"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The availability was 69.51%, but the objective is 99%: 25 of 82 requests failed"/>
      <property name="Throughput" value="6.98/s"/>
      <property name="p50" value="4.04 ms"/>
      <property name="p95" value="22.8 ms"/>
      <property name="p99" value="34.6 ms"/>
      <property name="max" value="38 ms"/>
      <property name="Availability" value="69.51 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the availability was 69.51%, but the objective is 99%: 25 of 82 requests failed">the availability was 69.51%, but the objective is 99%: 25 of 82 requests failed</failure></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="the check &quot;it is fine&quot; failed 25 of 25 times: if that is acceptable, give the script a threshold on `checks`">the check &quot;it is fine&quot; failed 25 of 25 times: if that is acceptable, give the script a threshold on `checks`</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="AvailabilityBelowObjective" time="0.000"><skipped>no series matched `k6_operations_total` (nor `k6_operations_total{outcome=&quot;ok&quot;}`, `run:operations:success_ratio15s`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of shop has no `connect`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadIterationsDropped" time="0.000"><skipped>no series matched `k6_planned_operations`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.4 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.4 s</skipped></testcase>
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
    <testcase classname="gameday.shop.shop-smoke" name="ErrorBudgetSpent" time="0.000"><skipped>no series matched `k6_planned_operations` (nor `run_segment:error_budget:operations`, `k6_operations_total{outcome=&quot;failed&quot;}`), so the alert could not have fired</skipped></testcase>
  </testsuite>
</testsuites>
