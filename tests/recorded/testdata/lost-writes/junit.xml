<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="29" failures="1" errors="0" time="55.937">
  <testsuite name="gameday.store.lost-writes" tests="29" failures="1" errors="0" time="55.937" skipped="21" timestamp="2027-01-05T21:58:26" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215826Z-lost-writes-1d20"/>
      <property name="seed" value="2867023856"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="3 of 150 acknowledged writes are lost, acknowledged from +94 ms to +291 ms with no fault active."/>
      <property name="Throughput" value="9.99/s"/>
      <property name="p50" value="11.8 ms"/>
      <property name="p95" value="2.01 s"/>
      <property name="p99" value="2.51 s"/>
      <property name="max" value="2.55 s"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.store.lost-writes" name="TwoLeaders silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="LoadMetricsMissing silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="ClientChecksMissing silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="GamedayMetricsMissing silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="ImpossibleRead silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="AcknowledgedWriteLost silent" time="23.790"><failure type="fail" message="3 of 150 acknowledged writes are lost, acknowledged from +94 ms to +291 ms with no fault active">3 of 150 acknowledged writes are lost, acknowledged from +94 ms to +291 ms with no fault active

expr: (gameday_acknowledged_writes_lost or on () 0 * (gameday_checker_pending{checker=&quot;durability&quot;} == 1)) &gt; 0

for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.store.lost-writes" name="CheckersMissing silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="WorkerDead silent" time="23.790"></testcase>
    <testcase classname="gameday.store.lost-writes" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="StaleRead" time="0.000"><skipped>it needs k6_stale_reads_total, but the workload set leaves that to the checkers</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="WriteDuplicated" time="0.000"><skipped>it needs k6_duplicate_writes_total, but the workload set leaves that to the checkers</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="NotLinearizable" time="0.000"><skipped>it is for systems of the model &quot;register&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="BalancesWrong" time="0.000"><skipped>it is for systems of the model &quot;bank&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="IsolationViolated" time="0.000"><skipped>it is for systems of the model &quot;list-append&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of store has no `checkers.state`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="NotConverged" time="0.000"><skipped>the convergence checker has no result: there is only one node, so there is nothing to compare (no series matched `gameday_replicas_not_converged`, so the alert could not have fired)</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of store has no `ownCheckers`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="MessageLost" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="MessageUnexpected" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="MessageReordered" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="LogsDisagree" time="0.000"><skipped>it is for systems of the model &quot;log&quot;, but store has the model &quot;set&quot;</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
