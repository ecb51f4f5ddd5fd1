<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="29" failures="0" errors="0" time="66.252">
  <testsuite name="gameday.store.lost-writes" tests="29" failures="0" errors="0" time="66.252" skipped="22" timestamp="2027-01-05T21:54:33" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215433Z-lost-writes-646f"/>
      <property name="seed" value="558985758"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="All 7 criteria were met, with 1 fault injected (kill)."/>
      <property name="Throughput" value="9.27/s"/>
      <property name="p50" value="15.6 ms"/>
      <property name="p95" value="4.85 s"/>
      <property name="p99" value="5.02 s"/>
      <property name="max" value="5.07 s"/>
      <property name="Availability" value="92.66 %"/>
    </properties>
    <testcase classname="gameday.store.lost-writes" name="TwoLeaders silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="LoadMetricsMissing silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="GamedayMetricsMissing silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="ImpossibleRead silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="AcknowledgedWriteLost silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="CheckersMissing silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="WorkerDead silent" time="20.100"></testcase>
    <testcase classname="gameday.store.lost-writes" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 20.1 s</skipped></testcase>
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
