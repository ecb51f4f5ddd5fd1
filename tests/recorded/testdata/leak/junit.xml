<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="27" failures="1" errors="0" time="84.636">
  <testsuite name="gameday.lines.leak" tests="27" failures="1" errors="0" time="84.636" skipped="16" timestamp="2027-01-05T21:55:29" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215529Z-leak-346c"/>
      <property name="seed" value="852810019"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="node 0 runs out of descriptors sooner than the objective allows."/>
      <property name="Throughput" value="20/s"/>
      <property name="p50" value="3.42 ms"/>
      <property name="p95" value="12.3 ms"/>
      <property name="p99" value="17.6 ms"/>
      <property name="max" value="25.1 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.lines.leak" name="TwoLeaders silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="ResourceRunningOut silent" time="50.533"><failure type="fail" message="fired for 19.2 s (+31.3 s to +50.5 s); lowest value 14 min 50 s, limit 100000 h, at member node 0 and node 1, resource descriptors">fired for 19.2 s (+31.3 s to +50.5 s); lowest value 14 min 50 s, limit 100000 h, at member node 0 and node 1, resource descriptors

expr: last_over_time(gameday_member_time_to_limit_seconds{resource=&quot;memory&quot;}[150s]) &lt; on () group_left () gameday_objective_time_to_limit_seconds
  or last_over_time(gameday_member_time_to_limit_seconds[150s]) &lt; on () group_left () gameday_objective_time_to_limit_seconds

for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.lines.leak" name="LoadMetricsMissing silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="ClientChecksMissing silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="GamedayMetricsMissing silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="OwnCheckerFailed silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="MessageLost silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="MessageUnexpected silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="MessageReordered silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="LogsDisagree silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="CheckersMissing silent" time="50.533"></testcase>
    <testcase classname="gameday.lines.leak" name="AvailabilityBelowObjective" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="RecoveryTooSlow" time="0.000"><skipped>the scenario has no objective `recovery`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="TargetMissing" time="0.000"><skipped>it needs gameday_nodes_expected, but the manifest of lines has no `metrics`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="LoadIterationsDropped" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="WriteLatencyHigh" time="0.000"><skipped>the scenario has no objective `write_p99`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="ReadLatencyHigh" time="0.000"><skipped>the scenario has no objective `read_p99`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="StaleRead" time="0.000"><skipped>it needs k6_stale_reads_total, but the workload log leaves that to the checkers</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="WriteDuplicated" time="0.000"><skipped>it needs k6_duplicate_writes_total, but the workload log leaves that to the checkers</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="NotLinearizable" time="0.000"><skipped>it is for systems of the model &quot;register&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="BalancesWrong" time="0.000"><skipped>it is for systems of the model &quot;bank&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="IsolationViolated" time="0.000"><skipped>it is for systems of the model &quot;list-append&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="ImpossibleRead" time="0.000"><skipped>it is for systems of the model &quot;counter&quot; or &quot;replicated&quot; or &quot;set&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="StatesDiverged" time="0.000"><skipped>it needs gameday_state_hashes_distinct, but the manifest of lines has no `checkers.state`</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="NotConverged" time="0.000"><skipped>it is for systems of the model &quot;register&quot; or &quot;counter&quot; or &quot;replicated&quot; or &quot;ledger&quot; or &quot;set&quot; or &quot;list-append&quot; or &quot;queue&quot; or &quot;bank&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="AcknowledgedWriteLost" time="0.000"><skipped>it is for systems of the model &quot;register&quot; or &quot;counter&quot; or &quot;replicated&quot; or &quot;ledger&quot; or &quot;set&quot;, but lines has the model &quot;log&quot;</skipped></testcase>
    <testcase classname="gameday.lines.leak" name="ErrorBudgetSpent" time="0.000"><skipped>the scenario has no objective `availability`</skipped></testcase>
  </testsuite>
</testsuites>
