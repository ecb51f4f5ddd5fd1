/** Checks a scenario's parameters, and the programs that the manifest names with their values. */
import { messageOf } from '../../../basics/message_of.ts';
import { unknownParameter } from '../../model/parameters.ts';
import type { Problem } from '../../model/problems.ts';
import { programsOf } from '../manifest/programs.ts';
import type { Check, CheckInput } from './check_input.ts';

export const PARAMETER_CHECKS: readonly Check[] = [names, programs];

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
