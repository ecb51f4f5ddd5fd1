/**
 * Learns from experiments how the nodes react to a fault, by their logs and roles, and repeats those experiments with a further fault
 * at each reaction. A node that has just been elected, or has just installed a snapshot, is in a state that few tests reach.
 */
import { LEADER } from '../../model/bridge.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { isLeading, type TrialResult } from '../../model/trial.ts';
import { type Design, type Fault, type When, wholeSeconds } from '../design.ts';
import { BRIEF_MS, designOf, type Experiment, idOf, RECOVERY_MS, type Step, stepsText } from './experiment.ts';
import { allows, type Board, CRASHES, CUTS, isChange } from './moves.ts';

export interface EventPoint {
  readonly when: When;
  /** The id of the experiment that showed it. */
  readonly source: string;
  /** The step after whose injection or heal it came. */
  readonly step: { readonly place: number; readonly isHealed: boolean };
  /** What it loses in rank, since an event at about the same moment is tried first, or since every start has it. */
  readonly rank: number;
}

export interface EventReplay extends Experiment {
  readonly event: EventPoint;
  readonly strike: Step & Pick<Fault, 'waitMs'> & { readonly isLong: boolean };
}

/** In this time a new leader acknowledges its first writes. */
const FIRST_WRITES_MS = 700;
/** What an event loses in rank if other experiments cover it better, as crash points do the start of a node. */
const MINOR_RANK = 3;
/** Of the lines that a node logs in one window, so many share a rank. */
const LINES_PER_RANK = 2;

/** A line is one point, whatever brings it about. An election is one for each fault, since each leaves another leader behind. */
export function keyOfEvent({ when, source }: Pick<EventPoint, 'when' | 'source'>): string {
  return 'log' in when ? when.log : `${when.role} ${source}`;
}

/** Returns the events that the faults of an experiment have brought about. */
export function eventsIn(
  { id: source, stage }: Experiment,
  { faults, nodes }: Design,
  result: TrialResult,
): EventPoint[] {
  const { logged = [], roleChanges = [], injections = [] } = result;
  const causeAt = (atMs: number) => {
    const struck = faults.map((fault) => injections.find(({ name }) => name === fault.name));
    const place = struck.findLastIndex((each) => each?.atMs !== undefined && each.atMs <= atMs);
    // After a crash in the middle of an upgrade or a change of the members, a system may need its operator.
    if (place < 0 || isChange(faults[place]!.kind)) return undefined;
    const { healedAtMs = Number.POSITIVE_INFINITY, nodes: targets } = struck[place]!;
    return { step: { place, isHealed: healedAtMs <= atMs }, nodes: targets, kind: faults[place]!.kind };
  };
  const ofStart = new Set(logged.filter(({ fromMs }) => fromMs < 0).map(({ pattern }) => pattern));
  const windows = Map.groupBy(logged, ({ node, fromMs }) => `${node} ${fromMs}`).values();
  const ofLogs = [...windows].flatMap((lines) => {
    const { node, fromMs } = lines[0]!;
    const cause = causeAt(fromMs);
    if (cause === undefined) return [];
    // The events of a server count only if the fault before has struck it.
    if (node >= nodes && !cause.nodes.includes(node)) return [];
    // A node that is being stopped takes no further fault.
    if (!cause.step.isHealed && cause.nodes.includes(node) && FAULTS[cause.kind].restartsNode) return [];
    const isOfStart = (pattern: string) => ofStart.has(pattern) && cause.nodes.includes(node);
    const sorted = lines.toSorted((a, b) => Number(isOfStart(a.pattern)) - Number(isOfStart(b.pattern)));
    return sorted.map(({ pattern }, place) => {
      const rank = Math.floor(place / LINES_PER_RANK) + (isOfStart(pattern) ? MINOR_RANK : 0);
      return { when: { log: pattern }, source, step: cause.step, rank };
    });
  });
  const elections = roleChanges.filter(({ role }) => isLeading(role));
  const ofRoles = (stage === 'singles' ? elections : []).flatMap(({ atMs, node }) => {
    const cause = causeAt(atMs);
    if (cause === undefined || cause.nodes.includes(node)) return [];
    // A leader that was cut off comes back with what it has collected meanwhile.
    const rank = CUTS.includes(cause.kind) ? 0 : cause.kind === 'kill' ? 1 : MINOR_RANK;
    return [{ when: { role: LEADER }, source, step: cause.step, rank }];
  });
  return [...ofRoles, ...ofLogs];
}

/** Returns the replays of an event. A brief crash shows what is on the node's disk then, and a long fault who takes over. */
export function eventReplaysOf(event: EventPoint, source: Experiment, board: Board): EventReplay[] {
  const { when, step } = event;
  const isElection = 'role' in when;
  const crashes = CRASHES.filter((kind) => allows(board, kind));
  const forms = [
    ...crashes.map((kind, place) => ({ kind, isLong: false, waitMs: 0, rank: 2 * place + Number(isElection) })),
    { kind: 'kill' as const, isLong: true, waitMs: FIRST_WRITES_MS, rank: isElection ? 0 : 2 },
    { kind: 'partition' as const, isLong: true, waitMs: 0, rank: 2 },
  ].filter(({ kind, isLong }) => allows(board, kind) && (!isLong || board.processes > 1));
  const steps = source.steps.slice(0, step.place + 1);
  return forms.map(({ rank, ...form }) => {
    const strike = { ...form, target: 'same', settings: {}, when };
    const id = idOf([stepsText([strike]), form.isLong, keyOfEvent(event)]);
    return { id, stage: 'events', rank: rank + event.rank, setup: source.setup, steps, event, strike };
  });
}

export function eventDesign(replay: EventReplay, holdMs: number): Design {
  const design = designOf(replay, holdMs);
  const { kind, target, settings, when, waitMs, isLong } = replay.strike;
  const cause = design.faults.at(-1)!;
  const { isHealed } = replay.event.step;
  // The nodes that the first fault took have to be back for a whole election.
  const lastsMs = isLong ? holdMs + (isHealed ? 0 : cause.lastsMs) : BRIEF_MS;
  const withinMs = cause.lastsMs + 2 * holdMs;
  const atMs = cause.atMs + (isHealed ? cause.lastsMs : 0);
  const strike = { name: 'at-the-event', kind, target, settings, lastsMs, atMs, follows: cause.name };
  // A leader that is cut off collects writes only if the clients stay with it.
  const { load } = replay.setup;
  const isToLeader = 'role' in replay.event.when && load.workload !== undefined;
  return {
    ...design,
    load: isToLeader ? { ...load, sendTo: LEADER } : design.load,
    durationMs: wholeSeconds(design.durationMs + withinMs + lastsMs + RECOVERY_MS),
    faults: [...design.faults, { ...strike, when, waitMs, withinMs }],
  };
}
