<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="1" errors="0" time="66.177">
  <testsuite name="gameday.store.stale-alone" tests="6" failures="1" errors="0" time="66.177" skipped="2" timestamp="2027-01-05T22:00:01" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220001Z-stale-alone-3995"/>
      <property name="seed" value="2073951879"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="k6 crossed the threshold `count==0` on stale_answers: it was 3"/>
      <property name="Throughput" value="14.9/s"/>
      <property name="p50" value="5.16 ms"/>
      <property name="p95" value="18 ms"/>
      <property name="p99" value="24.2 ms"/>
      <property name="max" value="32.2 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.store.stale-alone" name="LoadMetricsMissing silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="GamedayMetricsMissing silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="WorkerDead silent" time="19.524"></testcase>
    <testcase classname="gameday.store.stale-alone" name="the run as a whole, 1" time="0.000"><failure type="fail" message="k6 crossed the threshold `count==0` on stale_answers: it was 3">k6 crossed the threshold `count==0` on stale_answers: it was 3</failure></testcase>
    <testcase classname="gameday.store.stale-alone" name="ClusterNodeDown" time="0.000"><skipped>faults stop nodes</skipped></testcase>
    <testcase classname="gameday.store.stale-alone" name="TargetMissing" time="0.000"><skipped>faults stop nodes</skipped></testcase>
  </testsuite>
</testsuites>
