<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="0" errors="1" time="19.101">
  <testsuite name="gameday.shop.shop-smoke" tests="6" failures="0" errors="1" time="19.101" skipped="2" timestamp="2027-01-05T21:50:02" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215002Z-shop-smoke-c469"/>
      <property name="seed" value="1009569054"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="None of the 80 HTTP requests to node 0 succeeded (80 failed): see the logs of the nodes and of k6"/>
      <property name="Throughput" value="0/s"/>
      <property name="p50" value="601 µs"/>
      <property name="p95" value="1.73 ms"/>
      <property name="p99" value="3.28 ms"/>
      <property name="max" value="4.32 ms"/>
      <property name="Availability" value="0 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.071"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.071"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.071"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="none of the 80 HTTP requests to node 0 succeeded (80 failed): see the logs of the nodes and of k6">none of the 80 HTTP requests to node 0 succeeded (80 failed): see the logs of the nodes and of k6</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
  </testsuite>
</testsuites>
