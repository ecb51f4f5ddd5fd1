<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="5" failures="0" errors="0" time="29.602">
  <testsuite name="gameday.backed.backed-db-slow" tests="5" failures="0" errors="0" time="29.602" skipped="2" timestamp="2027-01-05T22:34:52" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223452Z-backed-db-slow-a7d7"/>
      <property name="seed" value="458472484"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service recovered after db was slowed down, but no alert would fire."/>
      <property name="Throughput" value="20/s"/>
      <property name="p50" value="3.86 ms"/>
      <property name="p95" value="561 ms"/>
      <property name="p99" value="1.01 s"/>
      <property name="max" value="1.01 s"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.backed.backed-db-slow" name="RecoveryTooSlow silent outside faults" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="TargetMissing silent outside faults" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="DatabaseAway silent outside faults, time stretched" time="20.023"></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-slow" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
  </testsuite>
</testsuites>
