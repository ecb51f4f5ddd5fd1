<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="6" failures="2" errors="1" time="51.224">
  <testsuite name="gameday.backed.backed-db-pause" tests="6" failures="2" errors="1" time="51.224" skipped="2" timestamp="2027-01-05T22:33:11" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223311Z-backed-db-pause-58b9"/>
      <property name="seed" value="3324901464"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="The service did not recover after db was paused."/>
      <property name="Throughput" value="4.71/s"/>
      <property name="p50" value="1.03 ms"/>
      <property name="p95" value="2 s"/>
      <property name="p99" value="2.01 s"/>
      <property name="max" value="2.01 s"/>
      <property name="Availability" value="23.66 %"/>
    </properties>
    <testcase classname="gameday.backed.backed-db-pause" name="RecoveryTooSlow silent outside faults" time="34.818"><error type="inconclusive" message="the recovery from the fault &quot;db-pause&quot; took at least 18.5 s, and the objective is 10 s; but other programs used 96 % of the CPU, and the run&#39;s processes waited 10 % of the time for a CPU: repeat it on a quiet machine">the recovery from the fault &quot;db-pause&quot; took at least 18.5 s, and the objective is 10 s; but other programs used 96 % of the CPU, and the run&#39;s processes waited 10 % of the time for a CPU: repeat it on a quiet machine

expr: (gameday_recovery_seconds or gameday_recovering_seconds)
  &gt; on () group_left () gameday_objective_recovery_seconds

for: 0s
active faults: none</error></testcase>
    <testcase classname="gameday.backed.backed-db-pause" name="TargetMissing silent outside faults" time="34.818"></testcase>
    <testcase classname="gameday.backed.backed-db-pause" name="DatabaseAway silent outside faults, time stretched" time="34.818"><failure type="fail" message="fired for 7.2 s (+27.6 s to +34.8 s), 12.5 s after the fault &quot;db-pause&quot; was over, and had been firing since +10.6 s, at node 0 (127.0.0.1:20721)">fired for 7.2 s (+27.6 s to +34.8 s), 12.5 s after the fault &quot;db-pause&quot; was over, and had been firing since +10.6 s, at node 0 (127.0.0.1:20721)

expr: api_database_up == 0
for: 0s
active faults: db-pause</failure></testcase>
    <testcase classname="gameday.backed.backed-db-pause" name="the run as a whole, 1" time="0.000"><failure type="fail" message="the service did not come back after the fault &quot;db-pause&quot; (pause db): 10 s later, 100 % of the requests failed">the service did not come back after the fault &quot;db-pause&quot; (pause db): 10 s later, 100 % of the requests failed</failure></testcase>
    <testcase classname="gameday.backed.backed-db-pause" name="LoadMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7.1 s</skipped></testcase>
    <testcase classname="gameday.backed.backed-db-pause" name="GamedayMetricsMissing" time="0.000"><skipped>could not have fired outside the faults: it needs 17 s (range 10 s, `for` 5 s, two evaluations) but had only 7.1 s</skipped></testcase>
  </testsuite>
</testsuites>
