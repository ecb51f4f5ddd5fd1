<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="11" failures="1" errors="0" time="55.937">
  <testsuite name="gameday.store.lost-writes" tests="11" failures="1" errors="0" time="55.937" skipped="3" timestamp="2027-01-05T21:58:26" hostname="linux-x64">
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
    <testcase classname="gameday.store.lost-writes" name="NotConverged" time="0.000"><skipped>the convergence checker has no result: there is only one node, so there is nothing to compare (no series matched `gameday_replicas_not_converged`, so the alert could not have fired)</skipped></testcase>
  </testsuite>
</testsuites>
