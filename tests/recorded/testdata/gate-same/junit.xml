<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="1" failures="0" errors="0" time="0.000">
  <testsuite name="gameday.gate" tests="1" failures="0" errors="0" time="0.000" skipped="0" timestamp="2027-01-05T22:03:12" hostname="linux-x64, 2 CPUs">
    <properties>
      <property name="gate" value="20270105T220312Z-gate-bf32"/>
      <property name="base" value="main (7736317)"/>
      <property name="head" value="the worktree, with uncommitted changes"/>
      <property name="result" value="mine: throughput, CPU time per operation and median latency are at most 10.7% worse, and no judged route is more than 11.5% slower"/>
    </properties>
    <testcase classname="gameday.gate" name="mine: no regression" time="0.000"></testcase>
  </testsuite>
</testsuites>
