<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="34" failures="0" errors="0" time="83.959">
  <testsuite name="gameday.kv.kv-leader-kill" tests="34" failures="0" errors="0" time="83.959" skipped="8" timestamp="2027-01-05T22:30:59" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223059Z-kv-leader-kill-2b65"/>
      <property name="seed" value="1169322617"/>
      <property name="gameday" value="0.7.0"/>
      <property name="k6" value="1.2.3"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="All 26 criteria were met, with 1 fault injected (kill)."/>
      <property name="Throughput" value="20/s"/>
      <property name="p50" value="5.45 ms"/>
      <property name="p95" value="28 ms"/>
      <property name="p99" value="210 ms"/>
      <property name="max" value="619 ms"/>
      <property name="Availability" value="100 %"/>
    </properties>
    <testcase classname="gameday.kv.kv-leader-kill" name="TargetMissing firing during leader-dies" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvFollowerLagging silent outside faults" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="RecoveryTooSlow silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="LoadIterationsDropped silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="LoadMetricsMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ClientChecksMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="GamedayMetricsMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="StaleRead silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="WriteDuplicated silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="NotLinearizable silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="StatesDiverged silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="NotConverged silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="AcknowledgedWriteLost silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="CheckersMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ErrorBudgetSpent silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvNoLeader silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvLeaderFlapping silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvDiverged silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvDivergenceUnchecked silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvFsyncMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvFsyncSkipped silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvFsyncImplausible silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvAcknowledgedBeforeSync silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvAcknowledgedUnaudited silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvDiskFull silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvMetricsMissing silent" time="65.187"></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="WriteLatencyHigh" time="0.000"><skipped>it depends on the machine</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ReadLatencyHigh" time="0.000"><skipped>it depends on the machine</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="KvFsyncSlow" time="0.000"><skipped>it depends on the machine&#39;s disk</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="AvailabilityBelowObjective" time="0.000"><skipped>no series matched `run:operations:success_ratio15s`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ErrorBudgetBurn1h" time="0.000"><skipped>could not have fired: it needs 1 h 3 min (range 1 h, `for` 2 min, two evaluations) but had only 65.2 s</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ErrorBudgetBurn6h" time="0.000"><skipped>could not have fired: it needs 6 h 16 min (range 6 h, `for` 15 min, two evaluations) but had only 65.2 s</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ErrorBudgetBurn1d" time="0.000"><skipped>could not have fired: it needs 25 h 1 min (range 24 h, `for` 1 h, two evaluations) but had only 65.2 s</skipped></testcase>
    <testcase classname="gameday.kv.kv-leader-kill" name="ErrorBudgetBurn3d" time="0.000"><skipped>could not have fired: it needs 75 h 1 min (range 72 h, `for` 3 h, two evaluations) but had only 65.2 s</skipped></testcase>
  </testsuite>
</testsuites>
