<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="11" failures="0" errors="0" time="66.252">
  <testsuite name="gameday.store.lost-writes" tests="11" failures="0" errors="0" time="66.252" skipped="4" timestamp="2027-01-05T21:54:33" hostname="linux-x64">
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
    <testcase classname="gameday.store.lost-writes" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 20.1 s</skipped></testcase>
    <testcase classname="gameday.store.lost-writes" name="NotConverged" time="0.000"><skipped>the convergence checker has no result: there is only one node, so there is nothing to compare (no series matched `gameday_replicas_not_converged`, so the alert could not have fired)</skipped></testcase>
  </testsuite>
</testsuites>
