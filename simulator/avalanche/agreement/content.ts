/** What can be said in the searches of the agreement. Four nodes have equal stake, and each id says what it stands for. */
import { Electorate } from '../../../services/avalanche/core/agreement.ts';
import { ballotBy, signersOf } from '../../../services/avalanche/core/statements.ts';
import type {
  Ballot,
  Checkpoint,
  Digest,
  Height,
  Id,
  NodeIndex,
  Report,
} from '../../../services/avalanche/core/types.ts';
import { simulatedDigest } from '../digest.ts';

export const STAKES = [1, 1, 1, 1];
export const QUORUM = 3;
export const HOSTILE = 3;
export const SIGNATURE = Uint8Array.of(1);
/** The searches begin after one checkpoint, so that a leader has old reports to propose. */
export const HEIGHT = 2;

/** What a ballot is for. */
export type Subject = Pick<Ballot, 'kind' | 'height' | 'view' | 'checkpoint'>;

export function nameOf({ kind, height, view, checkpoint }: Subject): string {
  return `${kind} ${checkpoint || `height ${height}`} in view ${view}`;
}

export const DIGEST: Digest = {
  ...simulatedDigest,
  ballot: nameOf,
  proposal: ({ view, checkpoint }) => `propose ${checkpoint.id} in view ${view}`,
};

export function signedBy(node: NodeIndex, subject: Subject): Ballot {
  return { ...ballotBy([node], subject, DIGEST).ballot, signature: SIGNATURE };
}

/** An electorate in which one node leads every view. */
export class OneLeader extends Electorate {
  leader = HOSTILE;

  override leaderOf(): NodeIndex {
    return this.leader;
  }
}

/** A checkpoint that a leader can propose, with the reports that the caller passes along. */
export interface Candidate {
  readonly checkpoint: Checkpoint;
  readonly reports: readonly Report[];
  readonly isValid: boolean;
}

/** The id of the checkpoint that becomes final when a search goes beyond a height. */
export function finalAt(height: Height): Id {
  return `A${height}`;
}

function reportOf(signers: readonly NodeIndex[], height: Height, variant = ''): Report {
  const id = `${signers.join('+')}${variant} for ${height}`;
  return { id, reporter: signers[0]!, signers, height, tips: [], loose: [], signature: SIGNATURE };
}

function candidate(reports: readonly Report[], changes: Partial<Checkpoint> = {}): Candidate {
  const { height = HEIGHT, previous = finalAt(height - 1) } = changes;
  const ids = reports.map(({ id }) => id);
  const id = `[${ids.join(', ')}] as ${height} after ${previous}`;
  const signers = reports.flatMap(signersOf);
  const isValid =
    previous === finalAt(height - 1) &&
    reports.every((report) => report.height === height) &&
    new Set(signers).size === signers.length &&
    signers.length >= QUORUM;
  return { checkpoint: { id, height, previous, reports: ids, ...changes }, reports, isValid };
}

function reportsOf(nodes: readonly NodeIndex[], height: Height): Report[] {
  return nodes.map((node) => reportOf([node], height));
}

/** Two valid checkpoints. */
export function rivalsAt(height: Height): Candidate[] {
  return [
    candidate(reportsOf([0, 1, 2], height), { id: finalAt(height), height }),
    candidate(reportsOf([1, 2, 3], height), { id: `B${height}`, height }),
  ];
}

/** The previous checkpoint, its reports, a report twice, too few reports, and another chain. */
export function someForgeries(): Candidate[] {
  return [
    rivalsAt(HEIGHT - 1)[0]!,
    candidate(reportsOf([0, 1, 2], HEIGHT - 1)),
    candidate(reportsOf([0, 3, 3], HEIGHT)),
    candidate(reportsOf([0, 3], HEIGHT)),
    candidate(reportsOf([0, 1, 2], HEIGHT), { previous: 'B1' }),
  ];
}

/** Every list of up to four reports: old, current, early, second and joint ones. Each also comes with other reports than it names. */
export function allCandidates(): Candidate[] {
  const seen = [
    ...reportsOf([0, 1], HEIGHT - 1),
    ...reportsOf([0, 1, 2, 3], HEIGHT),
    reportOf([HOSTILE], HEIGHT + 1),
    reportOf([HOSTILE], HEIGHT, ' again'),
    reportOf([2, HOSTILE], HEIGHT),
  ];
  const lists: Report[][] = [[]];
  for (const list of lists) if (list.length < STAKES.length) lists.push(...seen.map((report) => [...list, report]));
  const named = lists.map((list) => candidate(list));
  const reports = reportsOf([0, 1, 2, 3], HEIGHT);
  return [...named, ...named.map((each) => ({ ...each, reports })), ...someForgeries()];
}
