<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="8" failures="2" errors="1" time="55.585">
  <testsuite name="gameday.store.crash" tests="8" failures="2" errors="1" time="55.585" skipped="2" timestamp="2027-01-05T21:56:03" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215603Z-crash-aa52"/>
      <property name="seed" value="2773863307"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="node 0 exited with code 7 after it was paused, and the service did not recover."/>
      <property name="Throughput" value="6.24/s"/>
      <property name="p50" value="0 s"/>
      <property name="p95" value="1.87 s"/>
      <property name="p99" value="2 s"/>
      <property name="max" value="2 s"/>
      <property name="Availability" value="41.81 %"/>
    </properties>
    <testcase classname="gameday.store.crash" name="LoadMetricsMissing silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="GamedayMetricsMissing silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="WorkerDead silent" time="26.923"></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 1" time="0.000"><failure type="fail" message="node 0 exited with code 7 10s after the load began, after the fault &quot;fault&quot; (pause node:0); its log shows no cause (if that is expected, set `may_exit: [node:0]` in the scenario)">node 0 exited with code 7 10s after the load began, after the fault &quot;fault&quot; (pause node:0); its log shows no cause (if that is expected, set `may_exit: [node:0]` in the scenario)</failure></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 2" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;fault&quot; (pause node:0): 13.9 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)">the service did not come back after the fault &quot;fault&quot; (pause node:0): 13.9 s later, 100 % of the requests failed (if it may take longer, set the `recovery` objective and make the load longer)</failure></testcase>
    <testcase classname="gameday.store.crash" name="the run as a whole, 3" time="0.000"><error type="inconclusive" message="177 of 232 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`">177 of 232 HTTP requests failed outside the faults, and no alert or threshold covers that: set the `availability` objective, or give the script a threshold on `http_req_failed`</error></testcase>
    <testcase classname="gameday.store.crash" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.crash" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
