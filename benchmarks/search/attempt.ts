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
  readonly seconds: number;
  readonly isWanted: (finding: Sighting) => boolean;
}) => Promise<Searched | Failure>;

/**
 * A search that ends at a finding with another symptom, as the older one does, is started again for the rest of the time.
 * A mended version is searched for the whole time, and every finding counts, even one of the last trial.
 */
export async function attempt({ subject, seed, minutes }: Task, search: Searcher): Promise<Attempt> {
  const limit = minutes * 60;
  const isWanted = (finding: Sighting) => hasSymptom(subject, finding);
  const spent = { seconds: 0, faults: 0, loadSeconds: 0 };
  const findings: Sighting[] = [];
  let listedCrash = false;
  // Each bug has seeds of its own. Otherwise one lucky sequence of trials would count for all bugs of a system.
  const seeds = new Prng(seed).fork(subject.id);
  for (let isFirst = true; ; isFirst = false) {
    const searched = await search({ seed: seeds.nextUint32(), seconds: limit - spent.seconds, isWanted });
    if ('problem' in searched) return notRun(searched.problem);
    for (const finding of searched.findings)
      findings.push({ ...finding, secondsToFinding: spent.seconds + finding.secondsToFinding });
    spent.seconds += searched.seconds;
    spent.faults += searched.faults;
    spent.loadSeconds += searched.loadSeconds;
    listedCrash ||= searched.nodeLosses.some((text) => hasSymptom(subject, { checker: CRASH, text }));

    const counts = (finding: Sighting) =>
      subject.symptoms === undefined || (isWanted(finding) && finding.secondsToFinding <= limit);
    const facts = { ...spent, otherFindings: findings.filter((finding) => !counts(finding)) };
    const times = findings.filter(counts).map(({ secondsToFinding }) => secondsToFinding);
    if (times.length > 0) return { outcome: 'found', secondsToFinding: Math.min(...times), ...facts };
    if (searched.isInterrupted && spent.seconds < limit) return notRun('it was interrupted');
    if (searched.findings.length > 0 && spent.seconds < limit) continue;
    if (searched.findings.length === 0 && searched.judgedTrials === 0 && isFirst)
      return notRun(searched.reason ?? 'no trial was judged');
    // A late finding is also among the lost nodes.
    return {
      outcome: 'missed',
      problem: searched.reason,
      listedCrash: listedCrash && !findings.some(isWanted),
      ...facts,
    };
  }
}

function hasSymptom({ symptoms = [] }: Subject, { checker, text }: Pick<Sighting, 'checker' | 'text'>): boolean {
  return symptoms.some((symptom) => {
    const [name, pattern] = 'crash' in symptom ? [CRASH, symptom.crash] : [symptom.checker, symptom.text];
    return name === checker && (pattern === undefined || text.search(pattern) >= 0);
  });
}
