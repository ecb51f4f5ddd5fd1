/** Checks a scenario's parameters, and the programs that the manifest names with their values. */
import { messageOf } from '../../../basics/message_of.ts';
import { changedParameters, unknownParameter } from '../../model/parameters.ts';
import type { Problem } from '../../model/problems.ts';
import { programsOf } from '../manifest/programs.ts';
import type { Check, CheckInput } from './check_input.ts';

export const PARAMETER_CHECKS: readonly Check[] = [names, effects, programs];

function* names({ source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [name, value] of Object.entries(source.parameters ?? {})) {
    const mistake = unknownParameter(name, manifest);
    if (mistake !== undefined) yield at.problemOfName(['parameters', name], mistake);
    else if (/\p{Cc}/u.test(value))
      yield at.problem(['parameters', name], `parameter "${name}" has a control character: expected one line of text`);
  }
}

/** Reports parameters that cannot reach the nodes, so that a run does not record a setting that had no effect. */
function* effects({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  if (manifest.start !== undefined) return;
  const because = 'because Gameday does not start these nodes';
  for (const name of Object.keys(changedParameters(manifest, scenario.parameters))) {
    const path = ['parameters', name];
    if (manifest.connect === undefined)
      yield at.problem(path, `parameter "${name}" would have no effect, ${because}: leave it at its default`);
    else yield at.problem(path, `parameter "${name}" reaches only \`connect\`, ${because}`, 'warning');
  }
}

function* programs({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  try {
    programsOf(manifest, scenario.parameters);
  } catch (error) {
    yield at.problemOfName(['parameters'], messageOf(error));
  }
}
