/**
 * The checks that the schema cannot express, such as that a name exists or a duration fits. Each check yields
 * problems, so that all mistakes in a file are reported at once.
 */

import { byName } from '../../../basics/by_name.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { PROFILES, plannedOperations } from '../../../loadtests/profiles.ts';
import { CALM_MS } from '../../model/clients.ts';
import { givenNodes } from '../../model/containers.ts';
import { parseDuration } from '../../model/duration.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { groupCounts, groupNames, groupsOf, hasNamedNodes, sizeOfScenario } from '../../model/groups.ts';
import { describeNodes, hostingMistake, processesOf } from '../../model/hosting.ts';
import { unknownParameter } from '../../model/parameters.ts';
import type { Problem } from '../../model/problems.ts';
import { percent } from '../../model/scenario.ts';
import { durationLiteral, parseRate } from '../../model/units.ts';
import { programsOf } from '../manifest/programs.ts';
import { CAPABILITY_CHECKS } from './check_capabilities.ts';
import { CRITERION_CHECKS } from './check_criteria.ts';
import { FAULT_CHECKS } from './check_faults.ts';
import type { Check, CheckInput } from './check_input.ts';
import { allowedExits } from './check_services.ts';
import type { Path } from './document.ts';
import { FAULT_OBJECTIVE_CHECKS } from './fault_objectives.ts';
import { scriptFolder } from './folders.ts';
import { objectivePath } from './overlay_objectives.ts';
import { safetyProblems } from './safety.ts';
import { loopOperationsMax, workloadProblems } from './workload.ts';

const PARAMETER_CHECKS: readonly Check[] = [names, programs];

export function checkScenario(input: CheckInput): Problem[] {
  const checks: readonly Check[] = [
    addresses,
    nodeCount,
    hosting,
    groupSizes,
    ...PARAMETER_CHECKS,
    sampleSize,
    loadScript,
    workloadProblems,
    loadSize,
    historySize,
    objectiveValues,
    ...CAPABILITY_CHECKS,
    ...FAULT_CHECKS,
    ...FAULT_OBJECTIVE_CHECKS,
    allowedExits,
    overlay,
    safetyProblems,
    recoveryProblems,
    ...CRITERION_CHECKS,
  ];
  return checks.flatMap((check) => [...check(input)]);
}

/** Checks that there is exactly one address or container for each process. */
function* addresses({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const count = givenNodes(manifest);
  if (count === undefined || processesOf(scenario) === count) return;
  const what = manifest.elsewhere ? 'addresses' : 'containers';
  yield at.problem(
    scenario.overlay === 'ci' ? ['ci', 'nodes'] : ['nodes'],
    `the scenario has ${describeNodes(scenario)}, but ${manifest.name} has ${count} ${what}: leave \`nodes\` out, or give as many ${what}`,
  );
}

function* nodeCount({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  // The simulator has limits of its own.
  if ((givenNodes(manifest) ?? scenario.simulator) !== undefined || hasNamedNodes(manifest)) return;
  const { min, max } = manifest.nodes;
  if (scenario.nodes < min || scenario.nodes > max) {
    const path = scenario.overlay === 'ci' ? ['ci', 'nodes'] : ['nodes'];
    yield at.problem(path, `${scenario.nodes} nodes: ${manifest.name} can have ${min} to ${max}`);
  }
}

function* hosting({ scenario, manifest, processesMax, at }: CheckInput): Iterable<Problem> {
  const mistake = hostingMistake(scenario, manifest, processesMax);
  if (mistake !== undefined) yield at.problem(['host_nodes'], mistake);
}

function* sampleSize({ scenario, at }: CheckInput): Iterable<Problem> {
  const { share = 1 } = scenario.simulator?.sampled ?? {};
  if (share <= 0 || share > 1)
    yield at.problem(
      ['simulator', 'sample'],
      `the sample is ${percent(share)}: expected more than 0% and at most 100%`,
    );
}

function* loadScript({ scenario, manifest, loadScripts, at }: CheckInput): Iterable<Problem> {
  const { script, scriptPath, workload } = scenario.load;
  if (workload !== undefined || scriptPath !== undefined || loadScripts.includes(script)) return;
  const path = loadScripts.length === 0 || script.includes('..') ? script : `${scriptFolder(manifest.files)}/${script}`;
  yield at.problem(['load', 'script'], `${path} does not exist${suggestion(script, loadScripts)}`);
}

/**
 * The highest rate, in operations per second. k6 needs a virtual user for each operation in flight, and no machine can
 * start enough for a higher rate.
 */
const RATE_MAX = 100_000;
/** The longest load is seven days, because the judge keeps a value of each rule for every second in memory. */
const DURATION_MAX_MS = 7 * 86_400_000;

function* loadSize({ scenario, source, at }: CheckInput): Iterable<Problem> {
  const { ratePerSecond, durationMs, closed } = scenario.load;
  const own = scenario.load.own?.parts ? undefined : scenario.load.own;
  const path = (field: 'rate' | 'duration') =>
    scenario.overlay === 'ci' && source.ci?.load?.[field] !== undefined ? ['ci', 'load', field] : ['load', field];
  const paced = (closed ?? own) === undefined || source.load.duration !== undefined || durationMs > 0;
  const isUncapped = scenario.load.clients !== undefined && source.load.rate === undefined;
  if (paced && (durationMs <= 0 || durationMs > DURATION_MAX_MS))
    yield at.problem(
      path('duration'),
      `the load lasts ${durationLiteral(durationMs)}: expected more than 0s and at most 7d`,
    );
  else if ((paced && own === undefined && !isUncapped && ratePerSecond <= 0) || ratePerSecond > RATE_MAX)
    yield at.problem(
      path('rate'),
      `the load has a rate of ${ratePerSecond}/s: expected more than 0/s and at most ${RATE_MAX}/s`,
    );
  if (own !== undefined && source.ci?.load?.rate !== undefined)
    yield at.problem(['ci', 'load', 'rate'], 'the load has no `rate`: the script sets its own rate');
  const restarting = scenario.faults.find(({ kind }) => FAULTS[kind].restartsNode);
  if (scenario.load.hasOwnCore && restarting !== undefined)
    yield at.problem(
      ['load', 'own_core'],
      `fault "${restarting.name}" restarts a node, which would then share k6's core: remove the fault or \`own_core\``,
    );
  if (scenario.load.ofPeak === 0) yield at.problem(['load', 'of_peak'], '`of_peak` is 0%: expected more, such as 200%');
  const share = source.ci?.load?.of_peak_max ?? source.load.of_peak_max;
  if (share !== undefined) {
    const place = [...(source.ci?.load?.of_peak_max === undefined ? [] : ['ci']), 'load', 'of_peak_max'];
    if (source.load.rate === undefined || (source.load.of_peak ?? source.load.concurrency) !== undefined)
      yield at.problem(place, '`of_peak_max` needs a load with `rate`, and without `of_peak` and `concurrency`');
  }
  if (!paced && scenario.faults.length > 0)
    yield at.problem(['load'], 'the load needs a `duration`, since it has to last as long as the faults');
}

/** The most operations that the checkers can hold within Node's heap of 4 GB. docs/reference/soaks.md has the figures. */
const HISTORY_MAX = {
  register: 5e6,
  replicated: 5e6,
  ledger: 1e6,
  set: 1e6,
  counter: 10e6,
  'list-append': 1e6,
  log: 1e6,
  queue: 1e6,
  bank: 1e6,
};

function* historySize({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const { history, closed, ratePerSecond, durationMs, profile } = scenario.load;
  if (!history || manifest.checkers === undefined || durationMs > DURATION_MAX_MS || ratePerSecond > RATE_MAX) return;
  const counted = closed?.count ?? loopOperationsMax(scenario.load);
  if (counted === undefined && !Object.hasOwn(PROFILES, profile)) return;
  const planned = counted ?? plannedOperations({ profile, ratePerSecond, durationSeconds: durationMs / 1000 });
  const most = HISTORY_MAX[manifest.checkers.model];
  if (planned <= most) return;
  yield at.problem(
    ['load'],
    `the load has ${scenario.load.clients === undefined ? '' : 'up to '}${planned.toLocaleString('en')} operations, but the checkers handle at most ${most.toLocaleString('en')}: shorten it, lower its rate, or set \`history: false\``,
  );
}

/** Refuses objectives that would always or never be met. */
function* objectiveValues({ source, scenario, at }: CheckInput): Iterable<Problem> {
  for (const [name, { unit, value }] of Object.entries(scenario.objectives)) {
    const path = objectivePath(source, scenario.overlay, name);
    if (value <= 0) yield at.problem(path, `objective "${name}" is 0: expected more than 0`);
    if (unit === 'ratio' && value > 1) yield at.problem(path, `objective "${name}" is more than 100%`);
  }
}

/** A field that `ci` may only reduce. */
type Size = readonly [
  path: Path,
  inCi: number | undefined,
  full: number | undefined,
  fullText: string | number | undefined,
];

function* overlay({ source, at }: CheckInput): Iterable<Problem> {
  const ci = source.ci;
  if (ci === undefined) return;
  const names = (source.faults ?? []).map((fault) => fault.name);
  for (const [index, fault] of (ci.faults ?? []).entries()) {
    if (names.includes(fault.name)) continue;
    yield at.problem(
      ['ci', 'faults', index, 'name'],
      `the scenario has no fault "${fault.name}"${suggestion(fault.name, names)}`,
    );
  }
  const stated = Object.keys(source.objectives ?? {});
  for (const [name, text] of Object.entries(ci.objectives ?? {})) {
    if (text !== 'none' || stated.includes(name)) continue;
    yield at.problem(['ci', 'objectives', name], `the scenario has no objective "${name}"${suggestion(name, stated)}`);
  }
  const sizes: readonly Size[] = [
    [['ci', 'nodes'], ci.nodes, source.nodes, source.nodes],
    [
      ['ci', 'load', 'duration'],
      optional(ci.load?.duration, parseDuration),
      optional(source.load.duration, parseDuration),
      source.load.duration,
    ],
    [
      ['ci', 'load', 'rate'],
      optional(ci.load?.rate, parseRate),
      optional(source.load.rate, parseRate),
      source.load.rate,
    ],
    [['ci', 'load', 'count'], ci.load?.count, source.load.count, source.load.count],
    ...(ci.faults ?? []).map((fault, index): Size => {
      const full = source.faults?.find(({ name }) => name === fault.name)?.count;
      return [['ci', 'faults', index, 'count'], fault.count, full, full];
    }),
    [['ci', 'load', 'bursts'], ci.load?.bursts, source.load.bursts, source.load.bursts],
  ];
  for (const [path, small, full, text] of sizes) {
    if (small === undefined || full === undefined || small <= full) continue;
    yield at.problem(
      path,
      `\`${path.join('.')}\` is larger than the scenario's ${text}: \`ci\` can only make it smaller`,
    );
  }
}

function optional<T>(text: string | undefined, parser: (text: string) => T | undefined): T | undefined {
  return text === undefined ? undefined : parser(text);
}

function* names({ source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [name, value] of Object.entries(source.parameters ?? {})) {
    const mistake = unknownParameter(name, manifest);
    if (mistake !== undefined) yield at.problemOfName(['parameters', name], mistake);
    else if (/\p{Cc}/u.test(value))
      yield at.problem(['parameters', name], `parameter "${name}" has a control character: expected one line of text`);
  }
}

function* programs({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  try {
    programsOf(manifest, scenario.parameters);
  } catch (error) {
    yield at.problemOfName(['parameters'], messageOf(error));
  }
}

/** Checks scenarios with `judge: recovery`, which compare how clients are served before and after one fault. */
function* recoveryProblems({ source, scenario, at }: CheckInput): Iterable<Problem> {
  const { judge, faults, objectives, load } = scenario;
  if (judge !== 'recovery') {
    if (source.may_go_unnoticed) yield at.problemOfName(['may_go_unnoticed'], 'this field needs `judge: recovery`');
    return;
  }
  const needs = (what: string) => at.problem(['judge'], `\`judge: recovery\` needs ${what}`);
  const [fault] = faults;
  if (scenario.simulator) yield needs('real nodes, which the simulator does not have: use another --backend');
  if (load.segmentMs || load.ofPeak || load.closed)
    yield needs('a single k6 process with a duration: leave out `segment`, `of_peak` and `count`');
  if (fault === undefined || faults.length > 1 || fault.repeat || fault.isPermanent)
    yield needs('exactly one fault, which is injected once and healed');
  else if (objectives.recovery?.unit !== 'seconds') yield needs('the objective `recovery`, such as 30s');
  else {
    const leastMs = fault.atMs + fault.healAfterMs + objectives.recovery.value * 1000 + CALM_MS;
    if (load.durationMs < leastMs)
      yield needs(`a load of ${durationLiteral(leastMs)}; it ends early once the service recovers`);
  }
}

/** Checks the sizes that a scenario gives the manifest's groups. */
function* groupSizes({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const known = groupNames(manifest);
  const ofServers = groupsOf(manifest).filter(({ takesLoad }) => !takesLoad);
  if (scenario.backing !== undefined && ofServers.length !== 1) {
    const advice =
      known.length === 0 ? 'leave `backing` out' : `write \`groups: { ${known[0]}: ${scenario.backing} }\``;
    yield at.problem(['backing'], `${manifest.name} has ${ofServers.length || 'no'} groups without load: ${advice}`);
  }
  for (const name of Object.keys(scenario.groups ?? {}).filter((each) => !known.includes(each))) {
    const advice = known.length === 0 ? 'leave `groups` out' : `expected ${known.join(', ')}${suggestion(name, known)}`;
    yield at.problemOfName(['groups', name], `${manifest.name} has no group "${name}": ${advice}`);
  }
  const counts = groupCounts(manifest, sizeOfScenario(scenario));
  for (const { name, nodes, takesLoad } of groupsOf(manifest)) {
    if (takesLoad && !hasNamedNodes(manifest)) continue;
    const count = counts.get(name)!;
    const given = byName(scenario.groups)[name];
    const path = given === count ? ['groups', name] : [takesLoad ? 'nodes' : 'backing'];
    const kind = takesLoad ? 'nodes' : 'servers';
    if (given !== undefined && given !== count)
      yield at.problem(
        ['groups', name],
        `${name} should have ${given} ${kind}, but \`${path[0]}\` gives it ${Math.max(0, count)}: leave out one of the two`,
      );
    else if (count < nodes.min || count > nodes.max)
      yield at.problem(
        path,
        `${Math.max(0, count)} ${kind} of ${name}: ${manifest.name} can have ${nodes.min} to ${nodes.max}`,
      );
  }
}
