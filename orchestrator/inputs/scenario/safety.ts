/**
 * Scenarios with `judge: safety`, whose faults may come too fast for any objective to hold. Only the checkers' alerts
 * decide.
 */

import { type Asked, OTHERS } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import { CHECKERS } from '../checkers/list.ts';
import type { CheckInput } from './check_input.ts';

/** The alerts of the checkers, and the one that says that a checker has no result. */
const SAFETY_ALERTS: readonly string[] = [...new Set(CHECKERS.map(({ alert }) => alert)), 'CheckersMissing'];

const REASON = 'the scenario says `judge: safety`, so only the checkers decide';

/** Limits the alerts without a criterion to those of the checkers. Written criteria stay. */
export function forSafety({ criteria, notJudged = [] }: Asked): Asked {
  return {
    criteria,
    others: { expect: 'silent', only: SAFETY_ALERTS },
    notJudged: [...notJudged, { alert: OTHERS, reason: REASON }],
  };
}

export function* safetyProblems({ source, scenario, manifest, at }: CheckInput): Iterable<Problem> {
  const { endsEarly, segmentMs, closed } = scenario.load;
  const path = ['load', 'ends_early'];
  if (endsEarly && (scenario.judge !== 'safety' || scenario.faults.length === 0))
    yield at.problemOfName(path, '`ends_early` ends the load after its faults: it needs `judge: safety` and a fault');
  else if (endsEarly && scenario.simulator)
    yield at.problemOfName(
      path,
      '`ends_early` needs real nodes, which the simulator does not have: use another --backend',
    );
  else if (endsEarly && (segmentMs || closed))
    yield at.problemOfName(
      path,
      '`ends_early` needs a single k6 process with a duration: leave out `segment` and `count`',
    );
  if (scenario.judge !== 'safety') return;
  if (manifest.checkers === undefined)
    yield at.problem(
      ['judge'],
      `only checkers judge safety, and ${manifest.name} has none here: use a \`workload\`, or give the manifest \`checkers\``,
    );
  else if (!scenario.load.history)
    yield at.problem(['judge'], 'the checkers need the operations of the load: give it `history: true`');
  const noObjectives = '`judge: safety` judges no objectives: leave out one of the two';
  if (Object.keys(scenario.objectives).length > 0) yield at.problemOfName(['objectives'], noObjectives);
  for (const [index, { objectives }] of scenario.faults.entries())
    if (objectives !== undefined) yield at.problemOfName(['faults', index, 'objectives'], noObjectives);
  for (const [index, { alert }] of (source.criteria ?? []).entries())
    if (alert === OTHERS)
      yield at.problem(['criteria', index], '`judge: safety` says which other alerts count: leave this criterion out');
}
