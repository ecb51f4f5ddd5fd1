/** Checks the faults `upgrade` and `deploy`: that they have something to move the nodes to, and that this differs from what they have. */
import { messageOf } from '../../../basics/message_of.ts';
import { describeValues, unknownParameter } from '../../model/parameters.ts';
import type { Problem } from '../../model/problems.ts';
import { hasValues, upgradeTransitions } from '../../model/upgrades.ts';
import { programsOf } from '../manifest/programs.ts';
import type { Check, CheckInput } from './check_input.ts';

export const UPGRADE_CHECKS: readonly Check[] = [previousRelease, destinations, values, steps, deployments];

function* previousRelease({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  if (scenario.startFrom === undefined) return;
  if (manifest.previousRelease === undefined)
    yield at.problem(
      ['start_from'],
      '`start_from` needs `previousRelease` in the manifest: add that, or leave `start_from` out, put the old version into `parameters`, and the new one into `to` of an `upgrade`',
    );
  else if (!source.faults?.some(({ upgrade, to }) => upgrade !== undefined && to === undefined))
    yield at.problem(
      ['start_from'],
      '`start_from` needs a fault of the kind `upgrade`, without `to`: otherwise the current version would never run',
    );
}

function* destinations({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, { upgrade, to }] of (source.faults ?? []).entries()) {
    if (upgrade === undefined || to !== undefined) continue;
    const path = ['faults', index, 'upgrade'];
    const names = Object.keys(manifest.parameters ?? {});
    const example = `\`to: { ${names.find((name) => name.includes('version')) ?? names[0] ?? 'version'}: NEW }\``;
    const first = names.length > 0 ? '' : 'give the manifest a parameter that `programs` or `start` uses, and ';
    if (manifest.previousRelease === undefined)
      yield at.problemOfName(path, `\`upgrade\` needs \`to\`, the new values of parameters: ${first}add ${example}`);
    else if (scenario.startFrom === undefined)
      yield at.problemOfName(
        path,
        '`upgrade` needs `start_from: previous`, which starts the nodes with the previous version, or `to`',
      );
  }
}

function* values({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  for (const { fault, to, before, after } of upgradeTransitions(scenario)) {
    const path = ['faults', scenario.faults.indexOf(fault), 'to'];
    const mistakes = Object.entries(to).flatMap(([name, value]) => {
      const unknown = unknownParameter(name, manifest);
      if (unknown !== undefined) return at.problemOfName([...path, name], unknown);
      if (!/\p{Cc}/u.test(value)) return [];
      return at.problem([...path, name], `parameter "${name}" has a control character: expected one line of text`);
    });
    yield* mistakes;
    if (mistakes.length > 0) continue;
    if (before.every((earlier) => hasValues(earlier, to))) {
      const theirs = describeValues(to) || 'their initial values';
      yield at.problem(
        path,
        `the nodes already have ${theirs}, so the upgrade would change nothing: give \`to\` other values, or start from others with \`parameters\` or --set`,
      );
    }
    try {
      for (const later of after) programsOf(manifest, later);
    } catch (error) {
      yield at.problem(path, messageOf(error));
    }
  }
}

function* steps({ scenario, source, at }: CheckInput): Iterable<Problem> {
  for (const [index, { kind, roll, after, healAfterMs }] of scenario.faults.entries()) {
    const { count, every } = source.faults![index]!;
    if (roll === undefined) continue;
    if (count !== undefined)
      yield at.problemOfName(
        ['faults', index, 'count'],
        kind === 'restart'
          ? 'a rolling restart restarts each node once: leave `count` out'
          : 'an upgrade moves each node once: leave `count` out, and add an upgrade with `to: start` to move them back',
      );
    else if (every !== undefined && !roll.isOneByOne)
      yield at.problemOfName(['faults', index, 'every'], `this ${kind} has a single step: leave \`every\` out`);
    else if (every !== undefined && roll.everyMs <= healAfterMs)
      yield at.problem(
        ['faults', index, 'every'],
        '`every` is the time from one node to the next: expected more than `heal_after`',
      );
    if (after?.isEachTime)
      yield at.problem(
        ['faults', index, 'after'],
        `fault "${after.fault}" is injected several times, and ${kind === 'restart' ? 'a rolling restart' : 'an upgrade'} happens once: give it \`at\` instead`,
      );
  }
}

function* deployments({ scenario, at }: CheckInput): Iterable<Problem> {
  const first = scenario.faults.find(({ kind }) => kind === 'deploy');
  for (const [index, fault] of scenario.faults.entries()) {
    if (fault.kind !== 'deploy') continue;
    const path = ['faults', index, 'deploy'];
    if (fault.parameters.from !== undefined && fault.parameters.fromImage !== undefined)
      yield at.problemOfName(path, 'a deployment starts from one version: leave out `from` or `from_image`');
    if (fault !== first || fault.repeat !== undefined)
      yield at.problemOfName(
        path,
        'a run has one deployment, which moves all services that have changed: leave out the others',
      );
  }
}
