<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="10" failures="1" errors="2" time="35.342">
  <testsuite name="gameday.shop.shop-smoke" tests="10" failures="1" errors="2" time="35.342" skipped="4" timestamp="2027-01-05T21:51:36" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215136Z-shop-smoke-1da8"/>
      <property name="seed" value="1782821667"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="An acknowledged write was not visible to a later linearizable read."/>
      <property name="Throughput" value="8.63/s"/>
      <property name="p50" value="4.3 ms"/>
      <property name="p95" value="9.81 ms"/>
      <property name="p99" value="15.4 ms"/>
      <property name="max" value="18 ms"/>
      <property name="Availability" value="87.34 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="StaleRead silent" time="12.753"><failure type="fail" message="fired for 10 s (+2.2 s to +12.2 s); stale reads: up to 18">fired for 10 s (+2.2 s to +12.2 s); stale reads: up to 18

expr: run:stale_reads:checked &gt; 0
for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="12.753"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 1" time="0.000"><error type="inconclusive" message="10 of 79 operations failed, and no alert or threshold covers that: set the `availability` objective">10 of 79 operations failed, and no alert or threshold covers that: set the `availability` objective</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="the run as a whole, 2" time="0.000"><error type="inconclusive" message="the run does not show the service healthy at its end: from +0:06 on, without a fault or a rise in load: 30 % of the operations failed; make the load longer">the run does not show the service healthy at its end: from +0:06 on, without a fault or a rise in load: 30 % of the operations failed; make the load longer</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>could not have fired: it needs 22 s (range 10 s, `for` 10 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.8 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteDuplicated" time="0.000"><skipped>no series matched `run:duplicate_writes:checked`, so the alert could not have fired</skipped></testcase>
  </testsuite>
</testsuites>
