<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="7" failures="1" errors="1" time="34.591">
  <testsuite name="gameday.store.half-fail" tests="7" failures="1" errors="1" time="34.591" skipped="2" timestamp="2027-01-05T22:29:55" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T222955Z-half-fail-3aff"/>
      <property name="seed" value="4081506698"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after node 0 was killed."/>
      <property name="Throughput" value="8.53/s"/>
      <property name="p50" value="631 µs"/>
      <property name="p95" value="2.49 ms"/>
      <property name="p99" value="4.04 ms"/>
      <property name="max" value="13.5 ms"/>
      <property name="Availability" value="56.81 %"/>
    </properties>
    <testcase classname="gameday.store.half-fail" name="LoadMetricsMissing silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="GamedayMetricsMissing silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="WorkerDead silent" time="24.140"></testcase>
    <testcase classname="gameday.store.half-fail" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (kill node:0): 13 s later, 50 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (kill node:0): 13 s later, 50 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.half-fail" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="84 of 227 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">84 of 227 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.half-fail" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.half-fail" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
