<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="0" errors="2" time="30.296">
  <testsuite name="gameday.shop.shop-smoke" tests="6" failures="0" errors="2" time="30.296" skipped="2" timestamp="2027-01-05T21:52:31" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T215231Z-shop-smoke-f67e"/>
      <property name="seed" value="3068509933"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The alert MisspeltMetric cannot fire."/>
      <property name="Throughput" value="9.96/s"/>
      <property name="p50" value="726 µs"/>
      <property name="p95" value="5.96 ms"/>
      <property name="p99" value="9.28 ms"/>
      <property name="max" value="9.51 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.shop.shop-smoke" name="TargetMissing silent" time="12.307"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="ShopNodeDown silent" time="12.307"></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="MisspeltMetric silent" time="12.307"><error type="inconclusive" message="it cannot fire: there is no metric `shop_error_total`; the nearest name is `shop_errors_total`; try `shop_errors_total &gt; 0`; to pass without it, add `- { alert: MisspeltMetric, not_judged: it cannot fire }` to the scenario&#39;s criteria">it cannot fire: there is no metric `shop_error_total`; the nearest name is `shop_errors_total`; try `shop_errors_total &gt; 0`; to pass without it, add `- { alert: MisspeltMetric, not_judged: it cannot fire }` to the scenario&#39;s criteria

shop_error_total &gt; 0
^^^^^^^^^^^^^^^^
try    shop_errors_total &gt; 0
       with this fix, the condition can be evaluated, and was false in this run

expr: shop_error_total &gt; 0
for: 0s
active faults: none</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="WrongJob silent" time="12.307"><error type="inconclusive" message="it cannot fire: no `shop_errors_total` has `job=&quot;shops&quot;`: its `job` is &quot;shop&quot;; try `shop_errors_total{job=&quot;shop&quot;} &gt; 0`; to pass without it, add `- { alert: WrongJob, not_judged: it cannot fire }` to the scenario&#39;s criteria">it cannot fire: no `shop_errors_total` has `job=&quot;shops&quot;`: its `job` is &quot;shop&quot;; try `shop_errors_total{job=&quot;shop&quot;} &gt; 0`; to pass without it, add `- { alert: WrongJob, not_judged: it cannot fire }` to the scenario&#39;s criteria

shop_errors_total{job=&quot;shops&quot;} &gt; 0
^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
try    shop_errors_total{job=&quot;shop&quot;} &gt; 0
       with this fix, the condition can be evaluated, and was false in this run

expr: shop_errors_total{job=&quot;shops&quot;} &gt; 0
for: 0s
active faults: none</error></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
    <testcase classname="gameday.shop.shop-smoke" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 12.3 s</skipped></testcase>
  </testsuite>
</testsuites>
