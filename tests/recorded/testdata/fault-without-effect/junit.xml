<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="0" errors="1" time="25.585">
  <testsuite name="gameday.shop.shop-smoke" tests="6" failures="0" errors="1" time="25.585" skipped="2" timestamp="2027-01-05T21:51:01" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215101Z-shop-smoke-3c67"/>
      <property name="seed" value="295689964"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="toxiproxy-server" value="2.11.0"/>
      <property name="result" value="Fault &quot;cut&quot; (partition node:0): nothing was sent over its links while it lasted: nodes have to use the addresses in `plan.links` for all traffic between them, and must not advertise their own addresses. If they do, make it last longer"/>
      <property name="Throughput" value="10.1/s"/>
      <property name="p50" value="778 µs"/>
      <property name="p95" value="6.4 ms"/>
      <property name="p99" value="8.39 ms"/>
      <property name="max" value="9.75 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.147"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.147"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.147"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="fault &quot;cut&quot; (partition node:0): nothing was sent over its links while it lasted: nodes have to use the addresses in `plan.links` for all traffic between them, and must not advertise their own addresses. If they do, make it last longer">fault &quot;cut&quot; (partition node:0): nothing was sent over its links while it lasted: nodes have to use the addresses in `plan.links` for all traffic between them, and must not advertise their own addresses. If they do, make it last longer</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.1 s</skipped></testcase>
  </testsuite>
</testsuites>
