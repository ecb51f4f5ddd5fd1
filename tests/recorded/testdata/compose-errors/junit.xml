<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="7" failures="2" errors="0" time="59.848">
  <testsuite name="gameday.shop.shop-load" tests="7" failures="2" errors="0" time="59.848" skipped="1" timestamp="2027-01-05T22:08:40" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220840Z-shop-load-dbd2"/>
      <property name="seed" value="2064568639"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The availability was 59.22%, but the objective is 95%: 157 of 385 requests failed"/>
      <property name="Throughput" value="11.3/s"/>
      <property name="p50" value="1.6 ms"/>
      <property name="p95" value="6.89 ms"/>
      <property name="p99" value="10.1 ms"/>
      <property name="max" value="18.6 ms"/>
      <property name="Availability" value="59.22 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-load" name="TargetMissing silent" time="25.609"></testcase>
    <testcase classname="gameday.shop.shop-load" name="LoadMetricsMissing silent" time="25.609"></testcase>
    <testcase classname="gameday.shop.shop-load" name="GamedayMetricsMissing silent" time="25.609"></testcase>
    <testcase classname="gameday.shop.shop-load" name="HighErrorRate silent, time stretched" time="25.609"><failure type="fail" message="if this lasted, it would fire after 11 min 38 s; highest value 0.3928, limit 0.05 (+1 s to +20 s of the run extrapolated, scraped every 60 s)">if this lasted, it would fire after 11 min 38 s; highest value 0.3928, limit 0.05 (+1 s to +20 s of the run extrapolated, scraped every 60 s)

expr: sum(rate(requests_total{job=&quot;shop_api&quot;,status=~&quot;5..&quot;}[5m])) / sum(rate(requests_total{job=&quot;shop_api&quot;}[5m])) &gt; 0.05
for: 600s
active faults: none</failure></testcase>
    <testcase classname="gameday.shop.shop-load" name="InstanceDown silent, time stretched" time="25.609"></testcase>
    <testcase classname="gameday.shop.shop-load" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the availability was 59.22%, but the objective is 95%: 157 of 385 requests failed">the availability was 59.22%, but the objective is 95%: 157 of 385 requests failed</failure></testcase>
    <testcase classname="gameday.shop.shop-load" name="LoadIterationsDropped" time="0.000"><skipped>no series matched `k6_planned_operations`, so the alert could not have fired</skipped></testcase>
  </testsuite>
</testsuites>
