<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="7" failures="0" errors="2" time="34.691">
  <testsuite name="gameday.shop.shop-smoke" tests="7" failures="0" errors="2" time="34.691" skipped="2" timestamp="2027-01-05T22:00:30" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220030Z-shop-smoke-b275"/>
      <property name="seed" value="2274648413"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The run blocked k6 from reaching 127.0.0.1:27544: if the test may use it, put `allow: [&#39;127.0.0.1:27544&#39;]` in the manifest"/>
      <property name="Throughput" value="0/s"/>
      <property name="p50" value="9.68 ms"/>
      <property name="p95" value="261 ms"/>
      <property name="p99" value="470 ms"/>
      <property name="max" value="517 ms"/>
      <property name="Availability" value="0 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.321"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.321"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.321"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="the run blocked k6 from reaching 127.0.0.1:27544: if the test may use it, put `allow: [&#39;127.0.0.1:27544&#39;]` in the manifest">the run blocked k6 from reaching 127.0.0.1:27544: if the test may use it, put `allow: [&#39;127.0.0.1:27544&#39;]` in the manifest</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="no request reached a node: all 81 went to http://127.0.0.1:27544; let the script use the addresses in `JSON.parse(__ENV.GAMEDAY_LOAD).targets`, or list a proxy in front of the nodes in `load.via`">no request reached a node: all 81 went to http://127.0.0.1:27544; let the script use the addresses in `JSON.parse(__ENV.GAMEDAY_LOAD).targets`, or list a proxy in front of the nodes in `load.via`</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
  </testsuite>
</testsuites>
