<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="4" failures="0" errors="1" time="33.969">
  <testsuite name="gameday.shop.shop-smoke" tests="4" failures="0" errors="1" time="33.969" skipped="2" timestamp="2027-01-05T21:53:22" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215322Z-shop-smoke-8da3"/>
      <property name="seed" value="306484669"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="ShopErrors: still pending at the end, for 11 s of the 10 min that `for` requires: make the run longer, or mark it `not_judged` if that is expected"/>
      <property name="Throughput" value="10.1/s"/>
      <property name="p50" value="855 µs"/>
      <property name="p95" value="5.68 ms"/>
      <property name="p99" value="8.88 ms"/>
      <property name="max" value="14.8 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.116"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.116"><error type="inconclusive" message="still pending at the end, for 11 s of the 10 min that `for` requires: make the run longer, or mark it `not_judged` if that is expected">still pending at the end, for 11 s of the 10 min that `for` requires: make the run longer, or mark it `not_judged` if that is expected

expr: rate(shop_errors_total[5m]) &gt; 0
for: 600s
active faults: none</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
  </testsuite>
</testsuites>
