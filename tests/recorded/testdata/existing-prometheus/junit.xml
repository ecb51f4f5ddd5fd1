<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="8" failures="0" errors="0" time="20.000">
  <testsuite name="gameday.shop.shop-smoke" tests="8" failures="0" errors="0" time="20.000" skipped="6" timestamp="2027-01-05T22:08:46" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T220906Z-shop-smoke-eba6"/>
      <property name="seed" value="1010280419"/>
      <property name="gameday" value="0.7.0"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="Both criteria were met, with no faults injected."/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="20.000"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopErrors silent" time="20.000"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing" time="0.000"><skipped>it fired, but no series matched `up{node!=&quot;&quot;}`: it may have fired only because they are missing: check the labels</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>it fired, but no series matched `k6_vus`: it may have fired only because they are missing: check the labels</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>it only uses metrics that a run exports about itself (gameday_phase), so it would say nothing about this system</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
  </testsuite>
</testsuites>
