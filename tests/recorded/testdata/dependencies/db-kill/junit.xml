<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="3" errors="0" time="47.439">
  <testsuite name="gameday.backed.backed-db-kill" tests="6" failures="3" errors="0" time="47.439" skipped="2" timestamp="2027-01-05T22:34:03" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223403Z-backed-db-kill-53c1"/>
      <property name="seed" value="1417462024"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after db was killed."/>
      <property name="Throughput" value="4.71/s"/>
      <property name="p50" value="1.05 ms"/>
      <property name="p95" value="7.4 ms"/>
      <property name="p99" value="27.2 ms"/>
      <property name="max" value="99.2 ms"/>
      <property name="Availability" value="23.58 %"/>
    </properties>
    <testcase classname="gameday.backed.backed-db-kill" name="RecoveryTooSlow silent outside faults" time="34.259"><failure type="fail" message="the recovery from the fault &quot;db-kill&quot; took at least 18.1 s, and the objective is 10 s">the recovery from the fault &quot;db-kill&quot; took at least 18.1 s, and the objective is 10 s

expr: (gameday_recovery_seconds or gameday_recovering_seconds)
  &gt; on () group_left () gameday_objective_recovery_seconds

for: 0s
active faults: none</failure></testcase>
    <testcase classname="gameday.backed.backed-db-kill" name="TargetMissing silent outside faults" time="34.259"></testcase>
    <testcase classname="gameday.backed.backed-db-kill" name="DatabaseAway silent outside faults, time stretched" time="34.259"><failure type="fail" message="fired for 6.7 s (+27.5 s to +34.3 s), 12.5 s after the fault &quot;db-kill&quot; was over, and had been firing since +7.5 s, at node 0 (127.0.0.1:22448)">fired for 6.7 s (+27.5 s to +34.3 s), 12.5 s after the fault &quot;db-kill&quot; was over, and had been firing since +7.5 s, at node 0 (127.0.0.1:22448)

expr: api_database_up == 0
for: 0s
active faults: db-kill</failure></testcase>
    <testcase classname="gameday.backed.backed-db-kill" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;db-kill&quot; (kill db): 10 s later, 100 % of the requests failed">the service did not come back after the fault &quot;db-kill&quot; (kill db): 10 s later, 100 % of the requests failed</failure></testcase>
    <testcase classname="gameday.backed.backed-db-kill" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-kill" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7 s</skipped></testcase>
  </testsuite>
</testsuites>
