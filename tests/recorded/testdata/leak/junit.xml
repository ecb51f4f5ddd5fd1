<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="11" failures="1" errors="0" time="84.636">
  <testsuite name="gameday.lines.leak" tests="11" failures="1" errors="0" time="84.636" skipped="0" timestamp="2027-01-05T21:55:29" hostname="linux-x64">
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
  </testsuite>
</testsuites>
