<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gameday" tests="1" failures="1" errors="0" time="0.000">
  <testsuite name="gameday.gate" tests="1" failures="1" errors="0" time="0.000" skipped="0" timestamp="2027-01-05T22:06:49" hostname="linux-x64, 2 CPUs">
    <properties>
      <property name="gate" value="20270105T220649Z-gate-05cc"/>
      <property name="base" value="main (1afd27a)"/>
      <property name="head" value="the worktree, with uncommitted changes"/>
      <property name="result" value="mine: RegressionOver10Percent: GET / is 2.5 times slower (at least 2.1 times), confirmed by a repeat"/>
    </properties>
    <testcase classname="gameday.gate" name="mine: no regression" time="0.000"><failure type="fail" message="RegressionOver10Percent: GET / is 2.5 times slower (at least 2.1 times), confirmed by a repeat">RegressionOver10Percent: GET / is 2.5 times slower (at least 2.1 times), confirmed by a repeat

the CPU time of node went from 2.53 ms to 5.77 ms per request</failure></testcase>
  </testsuite>
</testsuites>
