<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="0" errors="1" time="23.811">
  <testsuite name="gameday.shop.shop-smoke" tests="6" failures="0" errors="1" time="23.811" skipped="2" timestamp="2027-01-05T21:50:24" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215024Z-shop-smoke-add3"/>
      <property name="seed" value="1798821190"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The check &quot;it is fine&quot; failed 81 of 81 times: if that is acceptable, give the script a threshold on `checks`"/>
      <property name="Throughput" value="10.1/s"/>
      <property name="p50" value="752 µs"/>
      <property name="p95" value="4.92 ms"/>
      <property name="p99" value="7.63 ms"/>
      <property name="max" value="12 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.085"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.085"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.085"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="the check &quot;it is fine&quot; failed 81 of 81 times: if that is acceptable, give the script a threshold on `checks`">the check &quot;it is fine&quot; failed 81 of 81 times: if that is acceptable, give the script a threshold on `checks`</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
  </testsuite>
</testsuites>
