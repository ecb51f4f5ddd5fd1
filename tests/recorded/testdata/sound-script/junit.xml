<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="5" failures="0" errors="0" time="43.566">
  <testsuite name="gameday.store.half-fail" tests="5" failures="0" errors="0" time="43.566" skipped="2" timestamp="2027-01-05T21:53:26" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215326Z-half-fail-a9bb"/>
      <property name="seed" value="3352854548"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="All 3 criteria were met, with 1 fault injected (kill)."/>
      <property name="Throughput" value="13.2/s"/>
      <property name="p50" value="715 µs"/>
      <property name="p95" value="5.31 ms"/>
      <property name="p99" value="7.79 ms"/>
      <property name="max" value="21.5 ms"/>
      <property name="Availability" value="88.37 %"/>
    </properties>
    <testcase classname="gameday.store.half-fail" name="LoadMetricsMissing silent" time="24.355"></testcase>
    <testcase classname="gameday.store.half-fail" name="GamedayMetricsMissing silent" time="24.355"></testcase>
    <testcase classname="gameday.store.half-fail" name="WorkerDead silent" time="24.355"></testcase>
    <testcase classname="gameday.store.half-fail" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
