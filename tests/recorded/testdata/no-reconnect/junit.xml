<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="7" failures="1" errors="1" time="36.068">
  <testsuite name="gameday.store.no-reconnect" tests="7" failures="1" errors="1" time="36.068" skipped="2" timestamp="2027-01-05T21:49:27" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T214927Z-no-reconnect-e914"/>
      <property name="seed" value="2472013473"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after db was killed."/>
      <property name="Throughput" value="3.84/s"/>
      <property name="p50" value="1.02 ms"/>
      <property name="p95" value="8.6 ms"/>
      <property name="p99" value="18.4 ms"/>
      <property name="max" value="118 ms"/>
      <property name="Availability" value="25.58 %"/>
    </properties>
    <testcase classname="gameday.store.no-reconnect" name="LoadMetricsMissing silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="GamedayMetricsMissing silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="WorkerDead silent" time="24.086"></testcase>
    <testcase classname="gameday.store.no-reconnect" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (kill db): 13 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (kill db): 13 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.no-reconnect" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="152 of 211 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">152 of 211 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.no-reconnect" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.no-reconnect" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
