/** Decides whether a search has found its bug in time. */
import { Prng } from '../../basics/prng.ts';
import type { Failure, Searched } from './output.ts';
import type { Subject, Task } from './plan.ts';
import { type Attempt, notRun, type Sighting } from './results.ts';

/** The name of the checker in a finding of a dead node. */
const CRASH = 'crash';

/** Calls `gameday search` once. It may end the search as soon as that has a finding for which `isWanted` holds. */
export type Searcher = (call: {
  readonly seed: number;
  readonly isWanted: (finding: Sighting) => boolean;
}) => Promise<Searched | Failure>;

/** A mended version is searched for the whole time, and every finding counts, even one of the last trial. */
export async function attempt({ subject, seed, minutes }: Task, search: Searcher): Promise<Attempt> {
  const limit = minutes * 60;
  const isWanted = (finding: Sighting) => hasSymptom(subject, finding);
  // Each bug has seeds of its own. Otherwise one lucky sequence of trials would count for all bugs of a system.
  const searched = await search({ seed: new Prng(seed).fork(subject.id).nextUint32(), isWanted });
  if ('problem' in searched) return notRun(searched.problem);
  const { findings, nodeLosses, reason, isInterrupted, ...spent } = searched;
  const counts = (finding: Sighting) =>
    subject.symptoms === undefined || (isWanted(finding) && finding.secondsToFinding <= limit);
  const facts = { ...spent, otherFindings: findings.filter((finding) => !counts(finding)) };
  const times = findings.filter(counts).map(({ secondsToFinding }) => secondsToFinding);
  if (times.length > 0) return { outcome: 'found', secondsToFinding: Math.min(...times), ...facts };
  if (isInterrupted && spent.seconds < limit) return notRun('it was interrupted');
  if (findings.length === 0 && spent.judgedTrials === 0) return notRun(reason ?? 'no trial was judged');
  // A late finding is also among the lost nodes.
  const listedCrash =
    !findings.some(isWanted) && nodeLosses.some((text) => hasSymptom(subject, { checker: CRASH, text }));
  return { outcome: 'missed', problem: reason, listedCrash, ...facts };
}

function hasSymptom({ symptoms = [] }: Subject, { checker, text }: Pick<Sighting, 'checker' | 'text'>): boolean {
  return symptoms.some((symptom) => {
    const [name, pattern] = 'crash' in symptom ? [CRASH, symptom.crash] : [symptom.checker, symptom.text];
    return name === checker && (pattern === undefined || text.search(pattern) >= 0);
  });
}
