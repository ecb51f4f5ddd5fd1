<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="9" failures="1" errors="0" time="33.558">
  <testsuite name="gameday.followers.cut" tests="9" failures="1" errors="0" time="33.558" skipped="1" timestamp="2027-01-05T22:09:26" hostname="linux-x64">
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
    <testcase classname="gameday.followers.cut" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 20.4 s</skipped></testcase>
  </testsuite>
</testsuites>
