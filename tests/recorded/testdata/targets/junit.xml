<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="8" failures="1" errors="1" time="33.720">
  <testsuite name="gameday.shop.shop-smoke" tests="8" failures="1" errors="1" time="33.720" skipped="3" timestamp="2027-01-05T21:57:44" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215744Z-shop-smoke-8b11"/>
      <property name="seed" value="1507456071"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The availability was 69.51%, but the objective is 99%: 25 of 82 requests failed"/>
      <property name="Throughput" value="6.98/s"/>
      <property name="p50" value="4.04 ms"/>
      <property name="p95" value="22.8 ms"/>
      <property name="p99" value="34.6 ms"/>
      <property name="max" value="38 ms"/>
      <property name="Availability" value="69.51 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.362"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the availability was 69.51%, but the objective is 99%: 25 of 82 requests failed">the availability was 69.51%, but the objective is 99%: 25 of 82 requests failed</failure></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="the check &quot;it is fine&quot; failed 25 of 25 times: if that is acceptable, give the script a threshold on `checks`">the check &quot;it is fine&quot; failed 25 of 25 times: if that is acceptable, give the script a threshold on `checks`</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadIterationsDropped" time="0.000"><skipped>no series matched `k6_planned_operations`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.4 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.4 s</skipped></testcase>
  </testsuite>
</testsuites>
