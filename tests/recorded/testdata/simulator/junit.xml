<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="30" failures="0" errors="0" time="50.000">
  <testsuite name="gameday.avalanche.simulated" tests="30" failures="0" errors="0" time="50.000" skipped="11" timestamp="2027-01-05T22:29:00" hostname="linux-x64">
    <properties>
      <property name="run" value="20270105T223038Z-simulated-1722"/>
      <property name="seed" value="1"/>
      <property name="gameday" value="0.7.0"/>
      <property name="prometheus" value="3.15.0"/>
      <property name="result" value="All 19 criteria were met, with 1 fault injected (kill)."/>
      <property name="Throughput" value="1.8/s"/>
      <property name="p50" value="276 ms"/>
      <property name="p95" value="659 ms"/>
      <property name="p99" value="725 ms"/>
      <property name="max" value="778 ms"/>
      <property name="Availability" value="90 %"/>
    </properties>
    <testcase classname="gameday.avalanche.simulated" name="TargetMissing firing during dies" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalanchePeersAway silent outside faults" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheLagging silent outside faults" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="RecoveryTooSlow silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="LoadMetricsMissing silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="GamedayMetricsMissing silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="StatesDiverged silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="NotConverged silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AcknowledgedWriteLost silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="CheckersMissing silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheConflictingFinality silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheEquivocation silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheAcceptedReversed silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheConfirmedReversed silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheDoubleSpend silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheFinalityStalled silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheMessageRefused silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheMetricsMissing silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheOverloaded silent" time="43.000"></testcase>
    <testcase classname="gameday.avalanche.simulated" name="ClientChecksMissing" time="0.000"><skipped>no series matched `k6_operations_total{operation=&quot;read&quot;, outcome=&quot;ok&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="StaleRead" time="0.000"><skipped>no series matched `k6_client_checks_total` (nor `k6_stale_reads_total`, `run:stale_reads:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="WriteDuplicated" time="0.000"><skipped>no series matched `k6_repeated_writes_total` (nor `k6_duplicate_writes_total`, `run:duplicate_writes:checked`), so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheCorruptRecord" time="0.000"><skipped>no series matched `avalanche_corrupt_records_total{job=&quot;avalanche&quot;}`, so the alert could not have fired</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheFinalitySlow" time="0.000"><skipped>the scenario has no objective `finality_p95`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheAcceptanceSlow" time="0.000"><skipped>the scenario has no objective `acceptance_p95`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheConfirmationSlow" time="0.000"><skipped>the scenario has no objective `confirmation_p95`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheGoodputLow" time="0.000"><skipped>the scenario has no objective `goodput`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheRefusalSlow" time="0.000"><skipped>the scenario has no objective `refusal_p95`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheProcessorsBusy" time="0.000"><skipped>the scenario has no objective `processors`</skipped></testcase>
    <testcase classname="gameday.avalanche.simulated" name="AvalancheResourceGrowing" time="0.000"><skipped>the scenario has no objective `time_to_limit`</skipped></testcase>
  </testsuite>
</testsuites>
