<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="30" failures="0" errors="2" time="30.296">
  <testsuite name="gameday.shop.shop-smoke" tests="30" failures="0" errors="2" time="30.296" skipped="26" timestamp="2027-01-05T21:52:31" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215231Z-shop-smoke-f67e"/>
      <property name="seed" value="3068509933"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The alert MisspeltMetric cannot fire."/>
      <property name="Throughput" value="9.96/s"/>
      <property name="p50" value="726 µs"/>
      <property name="p95" value="5.96 ms"/>
      <property name="p99" value="9.28 ms"/>
      <property name="max" value="9.51 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.307"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.307"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="MisspeltMetric silent" time="12.307"><error type="inconclusive" message="it cannot fire: there is no metric `shop_error_total`; the nearest name is `shop_errors_total`; try `shop_errors_total &gt; 0`; to pass without it, add `- { alert: MisspeltMetric, not_judged: it cannot fire }` to the scenario&#39;s criteria">it cannot fire: there is no metric `shop_error_total`; the nearest name is `shop_errors_total`; try `shop_errors_total &gt; 0`; to pass without it, add `- { alert: MisspeltMetric, not_judged: it cannot fire }` to the scenario&#39;s criteria

shop_error_total &gt; 0
^^^^^^^^^^^^^^^^
try    shop_errors_total &gt; 0
       with this fix, the condition can be evaluated, and was false in this run

expr: shop_error_total &gt; 0
for: 0s
active faults: none</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WrongJob silent" time="12.307"><error type="inconclusive" message="it cannot fire: no `shop_errors_total` has `job=&quot;shops&quot;`: its `job` is &quot;shop&quot;; try `shop_errors_total{job=&quot;shop&quot;} &gt; 0`; to pass without it, add `- { alert: WrongJob, not_judged: it cannot fire }` to the scenario&#39;s criteria">it cannot fire: no `shop_errors_total` has `job=&quot;shops&quot;`: its `job` is &quot;shop&quot;; try `shop_errors_total{job=&quot;shop&quot;} &gt; 0`; to pass without it, add `- { alert: WrongJob, not_judged: it cannot fire }` to the scenario&#39;s criteria

shop_errors_total{job=&quot;shops&quot;} &gt; 0
^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
try    shop_errors_total{job=&quot;shop&quot;} &gt; 0
       with this fix, the condition can be evaluated, and was false in this run

expr: shop_errors_total{job=&quot;shops&quot;} &gt; 0
for: 0s
active faults: none</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TwoLeaders" time="0.000"><skipped>it needs gameday_role_leader, but the manifest of shop has no `connect`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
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
