<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="27" failures="1" errors="0" time="33.558">
  <testsuite name="gameday.followers.cut" tests="27" failures="1" errors="0" time="33.558" skipped="19" timestamp="2027-01-05T22:09:26" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220926Z-cut-5111"/>
      <property name="seed" value="1113766671"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="2 entries are not linearizable, seen by clients from +6.8 s to +11.6 s during the fault &quot;cut&quot;."/>
      <property name="Throughput" value="14.9/s"/>
      <property name="p50" value="6.42 ms"/>
      <property name="p95" value="2.03 s"/>
      <property name="p99" value="2.04 s"/>
      <property name="max" value="2.05 s"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.followers.cut" name="TwoLeaders silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="LoadMetricsMissing silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="GamedayMetricsMissing silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="StaleRead silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="NotLinearizable silent" time="20.441"><failure type="fail" message="2 entries are not linearizable, seen by clients from +6.8 s to +11.6 s during the fault &quot;cut&quot;">2 entries are not linearizable, seen by clients from +6.8 s to +11.6 s during the fault &quot;cut&quot;

expr: (gameday_linearizability_violations or on () 0 * (gameday_checker_pending{checker=&quot;linearizability&quot;} == 1)) &gt; 0

for: 0s
active faults: cut</failure></testcase>
    <testcase classname="gameday.followers.cut" name="NotConverged silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="AcknowledgedWriteLost silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="CheckersMissing silent" time="20.441"></testcase>
    <testcase classname="gameday.followers.cut" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="TargetMissing" time="0.000"><skipped>it needs gameday_nodes_expected, but the manifest of followers has no `metrics`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="ResourceRunningOut" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 20.4 s</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="WriteDuplicated" time="0.000"><skipped>it needs k6_duplicate_writes_total, but the workload register leaves that to the checkers</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="BalancesWrong" time="0.000"><skipped>it is for systems of the model &quot;bank&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="IsolationViolated" time="0.000"><skipped>it is for systems of the model &quot;list-append&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="ImpossibleRead" time="0.000"><skipped>it is for systems of the model &quot;counter&quot; or &quot;replicated&quot; or &quot;set&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of followers has no `checkers.state`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="OwnCheckerFailed" time="0.000"><skipped>it needs gameday_own_checker_findings, but the manifest of followers has no `ownCheckers`</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="MessageLost" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="MessageUnexpected" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="MessageReordered" time="0.000"><skipped>it is for systems of the model &quot;log&quot; or &quot;queue&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="LogsDisagree" time="0.000"><skipped>it is for systems of the model &quot;log&quot;, but followers has the model &quot;register&quot;</skipped></testcase>
    <testcase classname="gameday.followers.cut" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
