/** Reads how a member has ended by itself, and says whether a sound system may end so. */
import { isSerious } from '../inputs/logs/patterns.ts';
import { readableLine } from '../inputs/logs/readable.ts';
import { killsCaller, waitsForCall } from '../model/crash_points.ts';
import { AFTER_HEAL_MS, type ExitRecord } from '../model/exits.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { changesMembers, unfinishedChanges } from '../model/membership.ts';
import { stopsNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, struckMembers } from '../model/record.ts';
import { hasFailedToHeal } from '../model/safety.ts';
import { causeOfEnd, crashLineIn } from '../programs/process/crash_line.ts';
import { exitText } from '../programs/process/exit_status.ts';
import type { ClusterNode } from './types.ts';

/** A sound node may answer these by ending, or by serving nobody until it is started again. */
const REFUSING: readonly string[] = ['disk_full', 'disk_stall', 'io_error'];
/** The heal of these only starts the node. If it fails, nothing else is left in force. */
const HEALED_BY_START: readonly string[] = ['kill', 'restart', 'power_failure', 'upgrade', 'torn_write', 'io_error'];
const CAUSE_LENGTH_MAX = 300;

const OF_MACHINE =
  /EADDRINUSE|address already in use|ENOSPC|no space left|\bEIO\b|input\/output error|EMFILE|too many open files|ENOMEM|cannot allocate memory/i;
const OF_PEERS =
  /connection (?:was )?(?:refused|reset|closed|lost|terminated)|ECONN|EPIPE|unreachable|no route|timed? ?out|deadline exceeded|quorum|majority|\bpeers?\b|isolated|(?:no|lost(?: the| its)?) (?:leader|lease|contact|connection)|(?:cannot|could not|unable to|failed to) (?:connect|reach|join)|session.{0,20}expired/i;
/** A node that ends on purpose because its disk is slow says so, as CockroachDB does: `disk stall detected`. */
const OF_SLOW_DISK =
  /\b(?:disk|storage|file write|f(?:data)?sync)\b.{0,40}\b(?:stall|slow|too long|timed? ?out)|\b(?:slow|stalled) (?:disk|storage|f(?:data)?sync)/i;
/** Many systems warn of a slow disk and go on. */
const WARNING = /\bwarn(?:ing)?\b/i;
/** The members do not accept a new node. */
const OF_MEMBERSHIP = /\b(?:has been|was) (?:permanently )?removed|cluster ID mismatch|already been bootstrapped/i;
/** No program ends so on purpose. */
const RUNTIME_ERROR =
  /runtime error|^fatal error: |segmentation fault|\bSIG(?:SEGV|BUS|ILL|FPE)\b|exited with code 13[2569]\b/i;
/** Signals that only another program sends, such as the kernel's killer when memory is short. Docker adds 128 to them. */
const FROM_OUTSIDE = /^(?:was ended by SIG(?:KILL|TERM|INT|HUP)|exited with code (?:137|143))\b/;
const FATAL_SIGNAL = /^was ended by SIG|^exited with code 13[2-69]\b|out of memory/;

export interface Ending {
  /** Words that follow the name, such as `exited with code 2`. */
  readonly how: string;
  /** The line of the log that most likely says why. */
  readonly cause: string | undefined;
  /** Whether it is a panic, a failed assertion or a fatal signal, and so not on purpose. */
  readonly isCrash: boolean;
  /** Whether it is an error of the runtime or a fatal signal, and so more than a check that the program has made. */
  readonly isFatal: boolean;
  /** Whether the log says that it ended because its disk was slow. */
  readonly isForSlowDisk: boolean;
  /** Whether `cause` reports an error. Otherwise it is only the end of the log. */
  readonly isTelling: boolean;
}

export function endingOfNode(node: Pick<ClusterNode, 'exitStatus' | 'logTail'>): Ending {
  return endingOfExit({ how: exitText(node.exitStatus), cause: causeOfEnd(node) });
}

export function endingOfExit({ how, cause: line }: Pick<ExitRecord, 'how' | 'cause'>): Ending {
  const isReported = line !== undefined && crashLineIn(line) !== undefined;
  const cause = line && readableLine(line).slice(0, CAUSE_LENGTH_MAX);
  const isSignal = FATAL_SIGNAL.test(how) && !FROM_OUTSIDE.test(how);
  const isRuntimeError = RUNTIME_ERROR.test(how) || (isReported && RUNTIME_ERROR.test(line));
  return {
    how,
    cause,
    isCrash: isReported || isSignal,
    isFatal: isRuntimeError || isSignal,
    isForSlowDisk: line !== undefined && OF_SLOW_DISK.test(line) && !WARNING.test(line) && !isRuntimeError,
    isTelling: isReported || (line !== undefined && isSerious(line)),
  };
}

/** Whether a sound node may end so when its disk stalls. A stall returns no error, so it explains no other crash. */
export function isAnswerToStall({ isCrash, isForSlowDisk }: Ending): boolean {
  return !isCrash || isForSlowDisk;
}

/** Whether a sound node may end so when it cannot join: in order, or because the members do not accept it. */
export function givesUpJoining({ isCrash, isFatal, cause = '' }: Ending): boolean {
  return !isCrash || (!isFatal && OF_MEMBERSHIP.test(cause));
}

/** What the faults of a run excuse. Each method returns the excuse as a clause, or undefined if there is none. */
export class Excuses {
  readonly #faults: readonly FaultRecord[];

  constructor(faults: readonly FaultRecord[]) {
    this.#faults = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  }

  /**
   * For an end after which the member runs again.
   * @param at undefined for an end that was not recorded, because a fault of the member's data was in force
   */
  forEnd(position: number, ending: Ending, at: number | undefined): string | undefined {
    if (at === undefined) return 'a fault was affecting its data';
    if (FROM_OUTSIDE.test(ending.how)) return 'another program killed it';
    if (this.#lastChange(position, at)?.kind === 'remove') return 'it had been removed';
    const refusing = this.#around(at)
      .filter((fault) => mayRefuseAfter(fault) && strikes(fault, position))
      .find(({ kind }) => kind !== 'disk_stall' || isAnswerToStall(ending));
    if (refusing !== undefined) return `that is a valid reaction to ${nameOf(refusing)}`;
    if (isForPeers(ending) && this.#around(at).length > 0) return 'it could not reach its peers during a fault';
    return this.#always(position, ending);
  }

  /** For a member that ends whenever it is started, after all heals. */
  forNoStart(position: number, ending: Ending, arePeersAway: boolean): string | undefined {
    if (FROM_OUTSIDE.test(ending.how)) return 'another program killed it';
    if (isForPeers(ending) && (arePeersAway || this.#faults.some(({ isPermanent }) => isPermanent)))
      return 'it cannot reach its peers';
    // A pause cannot be healed if its node has ended, and keeps no new process from starting.
    return this.#leftInForce(['pause']) ?? this.#always(position, ending);
  }

  /** For members that run and stay unready. A member may wait for another, so a fault of any of them counts. */
  forUnready(): string | undefined {
    const lasting = this.#faults.find(
      (fault) =>
        fault.isPermanent ||
        FAULTS[fault.kind].damagesData ||
        (mayRefuseAfter(fault) && fault.kind !== 'disk_stall' && !this.#isStartedSince(fault)) ||
        (changesMembers(fault) && fault.healedAt === undefined),
    );
    if (lasting !== undefined) return `a correct node may stay unready after ${nameOf(lasting)}`;
    const positions = this.#faults.flatMap(struckMembers);
    return this.#leftInForce() ?? positions.map((position) => this.#cutShort(position)).find(Boolean);
  }

  #always(position: number, ending: Ending): string | undefined {
    const { cause = '', isCrash } = ending;
    if (!isCrash && unfinishedChanges(this.#faults).length > 0) return 'a membership change failed halfway';
    if (OF_MACHINE.test(cause)) return 'a port, disk or memory was unavailable';
    const damaging = this.#faults.find((fault) => FAULTS[fault.kind].damagesData && strikes(fault, position));
    return damaging === undefined ? this.#cutShort(position, ending) : `${damaging.kind} had damaged its data`;
  }

  /** Whether each member that the fault struck was started by its heal, or by a later one. */
  #isStartedSince(fault: FaultRecord): boolean {
    const { healedAt: since = Number.POSITIVE_INFINITY } = fault;
    const heals = this.#faults.filter((other) => other === fault || (other.healedAt ?? 0) > since);
    const struck = struckMembers(fault);
    return struck.length > 0 && struck.every((position) => heals.some((heal) => hasStarted(heal, position)));
  }

  #leftInForce(harmless: readonly string[] = []): string | undefined {
    const kinds = [...HEALED_BY_START, ...harmless];
    const fault = this.#faults.find((each) => hasFailedToHeal(each) && !kinds.includes(each.kind));
    return fault && `${fault.kind} could not be healed`;
  }

  /** Returns the last change of the member that had begun by that time. */
  #lastChange(position: number, at: number): FaultRecord | undefined {
    return this.#faults
      .filter((fault) => changesMembers(fault) && strikes(fault, position) && fault.injectedAt! <= at)
      .sort((a, b) => a.injectedAt! - b.injectedAt!)
      .at(-1);
  }

  /**
   * A new member that is ended before it has joined may be left with half of its first state, and refuse that by a panic.
   * @param ending absent for a member that runs
   */
  #cutShort(position: number, ending?: Ending): string | undefined {
    if (ending?.isFatal) return undefined;
    const own = this.#faults.filter((fault) => strikes(fault, position));
    const joins = own.filter(({ kind }) => kind === 'add' || kind === 'replace');
    const ends = own.filter((fault) => stopsNodes(fault.kind) && !changesMembers(fault));
    // Under a fault of its disk, the member has ended at some time before the heal.
    const diskEnds = own.filter(({ restarted }) => restarted?.includes(position));
    const isCut = joins.some(
      ({ injectedAt: from, healedAt: to = Number.POSITIVE_INFINITY }) =>
        ends.some(({ injectedAt }) => from! <= injectedAt! && injectedAt! <= to) ||
        diskEnds.some(({ injectedAt, healedAt = to }) => from! <= healedAt && injectedAt! <= to),
    );
    const hasGivenUp = joins.some(({ healedAt }) => healedAt === undefined) && (!ending || givesUpJoining(ending));
    return isCut || hasGivenUp ? 'it was interrupted while joining the cluster' : undefined;
  }

  /** Returns the faults that were in force at that time, or shortly before. */
  #around(at: number): FaultRecord[] {
    return this.#faults.filter(({ injectedAt, healedAt = at }) => injectedAt! <= at && at <= healedAt + AFTER_HEAL_MS);
  }
}

/** Whether the member ended in order, and either says that it lacks its peers or reports no failure. */
/** Whether a member gave up, in order, because it could not reach the others. */
export function isForPeers({ how, cause = '', isCrash }: Ending): boolean {
  return !isCrash && (OF_PEERS.test(cause) || how === 'exited with code 0');
}

function mayRefuseAfter(fault: FaultRecord): boolean {
  return REFUSING.includes(fault.kind) || killsCaller(fault);
}

function nameOf(fault: FaultRecord): string {
  return killsCaller(fault) ? 'the loss of one process' : fault.kind;
}

function strikes(fault: FaultRecord, position: number): boolean {
  return struckMembers(fault).includes(position);
}

/** Whether the fault's heal has started the member. A crash point may have missed its node. */
function hasStarted(fault: FaultRecord, position: number): boolean {
  if (fault.restarted?.includes(position)) return true;
  return FAULTS[fault.kind].restartsNode === true && !waitsForCall(fault) && strikes(fault, position);
}
