<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="5" failures="1" errors="0" time="39.619">
  <testsuite name="gameday.store.dead-worker" tests="5" failures="1" errors="0" time="39.619" skipped="2" timestamp="2027-01-05T21:57:21" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215721Z-dead-worker-ba34"/>
      <property name="seed" value="1480066713"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="A node has no worker."/>
      <property name="Throughput" value="14/s"/>
      <property name="p50" value="942 µs"/>
      <property name="p95" value="2 s"/>
      <property name="p99" value="2 s"/>
      <property name="max" value="2 s"/>
      <property name="Availability" value="93.36 %"/>
    </properties>
    <testcase classname="gameday.store.dead-worker" name="LoadMetricsMissing silent" time="19.462"></testcase>
    <testcase classname="gameday.store.dead-worker" name="GamedayMetricsMissing silent" time="19.462"></testcase>
    <testcase classname="gameday.store.dead-worker" name="WorkerDead silent" time="19.462"><failure type="fail" message="fired for 11.1 s (+8.4 s to +19.5 s), 325 ms after the fault &quot;fault&quot; was over; lowest value 0 of `store_workers`, limit 1, at node 0 (127.0.0.1:23332)">fired for 11.1 s (+8.4 s to +19.5 s), 325 ms after the fault &quot;fault&quot; was over; lowest value 0 of `store_workers`, limit 1, at node 0 (127.0.0.1:23332)

expr: store_workers &lt; 1
for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.store.dead-worker" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.dead-worker" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
