/** Processes and containers that end although no fault has ended them. */

import type { WithContainers } from './containers.ts';
import { membersOf, NODE_GROUP, sizeOfScenario } from './groups.ts';
import { fixedPositions, readNamedTarget } from './named_targets.ts';
import type { Scenario } from './scenario.ts';
import type { EpochMs } from './verdict.ts';

/** A member may take this long to end because of a fault that is over. */
export const AFTER_HEAL_MS = 10_000;

/** The first such end of a node, a sidecar, a backing server or another container. */
export interface ExitRecord {
  /** Such as `worker`, `node 0` or `exporter of node 1`. */
  readonly name: string;
  /** Its name in the cluster, if that is another: `node 0` for the container `api`. */
  readonly member?: string;
  /** The word for it in the scenario's `may_exit`. */
  readonly target: string;
  readonly at: EpochMs;
  /** Words that follow the name, such as `exited with code 134`. */
  readonly how: string;
  /** The line of its log that most likely says why. */
  readonly cause?: string;
  /** The same for its last end, if that has another cause. */
  readonly lastCause?: string;
  /** A clause that says why its supervisor has ended it. The log then adds nothing. */
  readonly diagnosis?: string;
  /** Set if its supervisor has ended it for answering too late, which a busy machine may explain. */
  readonly isForSlowness?: true;
  /** Set if its supervisor started it again. */
  readonly wasRestarted?: true;
  /** How often it ended in all. */
  readonly count: number;
  /**
   * The times of its last ends. Set only if it takes no load, each end may have been on purpose, and its supervisor started it
   * again each time.
   */
  readonly restarts?: readonly EpochMs[];
  /** The first ten of its later ends that were a panic, a failed assertion or a fatal signal. */
  readonly laterCrashes?: readonly LaterCrash[];
  /** Set if the scenario's `may_exit` names it. */
  readonly isAllowed?: true;
}

interface LaterCrash {
  readonly at: EpochMs;
  readonly how: string;
  readonly cause?: string;
}

/** Matches the reports of a mistake in a program, and of a lack of memory. */
const NOT_ON_PURPOSE =
  /runtime error|(?:closed|nil) channel|nil map|interface conversion|negative WaitGroup|^fatal error: |assert|\bpanicked at\b.*\b(?:bounds|overflow|None)\b|segmentation fault|out ?of ?memory|\b(?:Type|Reference|Range|Syntax|Attribute|Name|UnboundLocal|Key|Index|ZeroDivision|Recursion|Memory|StackOverflow|NoMethod)Error\b(?!: fetch failed|: terminated)|\b(?:NullPointer|NullReference|ClassCast|\w*IndexOutOfBounds|ConcurrentModification)Exception\b/i;

/**
 * Whether a program may end so by design, to be started afresh. Many leave the error of a lost connection uncaught for that. Docker
 * reports a signal as 128 plus its number.
 */
export function mayBeOnPurpose({ how, cause = '' }: Pick<ExitRecord, 'how' | 'cause'>): boolean {
  const code = Number(/^exited with code (\d+)$/.exec(how)?.[1]);
  return (code <= 128 || code > 192) && !NOT_ON_PURPOSE.test(cause);
}

/** A member of the cluster, or a sidecar with the position of its node. */
export interface Exiting {
  readonly index: number;
  readonly name: string;
}

/** Returns the words that name a member in `may_exit`, the most fitting one first. */
export function exitTargets({ index, name }: Exiting, scenario: Scenario, manifest: WithContainers): string[] {
  const member = membersOf(manifest, sizeOfScenario(scenario))[index];
  const service = manifest.containers?.members[index]?.service;
  const ofService = service === undefined ? [] : [service];
  // The position of a server that the Compose file lacks may be that of another container.
  if (member === undefined || !(member.group.takesLoad || name.endsWith(member.name))) return ofService;
  const { name: group, takesLoad, sidecars = {} } = member.group;
  const sidecar = Object.keys(sidecars).filter((each) => name.startsWith(`${each} of `));
  const inGroup = group === NODE_GROUP ? [] : [group, `${group}:${member.index}`];
  // A service may have the name that otherwise stands for every node.
  const every = manifest.containers?.members.some((each) => each.service === NODE_GROUP) ? [] : [NODE_GROUP];
  return [...sidecar, ...(takesLoad ? [...ofService, `node:${index}`, ...every] : []), ...inGroup];
}

/** Whether the scenario lets a member end without a fault. */
export function mayExit(member: Exiting, scenario: Scenario, manifest: WithContainers): boolean {
  const own = exitTargets(member, scenario, manifest);
  const namesItsService = (word: string) => {
    const named = readNamedTarget(word, manifest, []);
    return named?.kind === 'service' && fixedPositions(named)?.includes(member.index);
  };
  return (scenario.mayExit ?? []).some((word) => own.includes(word) || namesItsService(word));
}
