/** Records the members of a cluster that end although no fault has ended them. The verdict reads them from `run.json`. */

import type { RunContext } from '../context/run_context.ts';
import { killsCaller, waitsForCall } from '../model/crash_points.ts';
import { AFTER_HEAL_MS, type Exiting, type ExitRecord, exitTargets, mayBeOnPurpose, mayExit } from '../model/exits.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import { processesOf } from '../model/hosting.ts';
import { type FaultRecord, injectionName, struckMembers } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import { type ExitStatus, exitText, KILLED_CODE } from '../programs/process/exit_status.ts';
import { endingOfExit, isAnswerToStall } from './endings.ts';
import type { ExitDetails } from './types.ts';

/** A sound program may answer these faults of its data by stopping. */
const ENDING_FAULTS: readonly FaultKind[] = [
  'disk_full',
  'disk_stall',
  'corrupt_file',
  'io_error',
  'torn_write',
  'flipped_bit',
];

const HEARING_MS = 1500;
const LATER_CRASHES_MAX = 10;
const RESTARTS_MAX = 100;

export class ExitLog {
  readonly #context: Pick<RunContext, 'options' | 'journal'>;
  #closedAt = Number.POSITIVE_INFINITY;

  constructor(context: Pick<RunContext, 'options' | 'journal'>) {
    this.#context = context;
  }

  /** Ends the judged time. An earlier exit may still be reported afterwards, since its log has to be read first. */
  close(): void {
    this.#closedAt = Math.min(this.#closedAt, Date.now());
  }

  note(member: Exiting, status: ExitStatus, details: ExitDetails = {}): void {
    const { options, journal } = this.#context;
    const { name = member.name, at = Date.now(), how = exitText(status) } = details;
    const { exits = [], faults } = journal.record;
    if (exits.every((exit) => exit.name !== name))
      options.emit({ type: 'nodeEnded', name, how: details.how ?? unexpectedText(status) });
    const { scenario } = options.loaded;
    // Where only safety is judged, no alert reports a node that crashes during a stall.
    const mayBeForStall = !scenario.examinesMembers || isAnswerToStall(endingOfExit({ how, cause: details.cause }));
    const own = faults.filter((fault) => isTarget(fault, member.index, scenario));
    const ending = own.filter((fault) => isEnding(fault, at));
    const isOfFault =
      ending.some(({ kind }) => kind !== 'disk_stall' || mayBeForStall) ||
      own.some((fault) => isOfShortage(fault, status, { ...details, at }));
    if (isOfFault) {
      const { exitsUnderFaults: known = [] } = journal.record;
      if (known.every((exit) => exit.name !== name))
        journal.update({ exitsUnderFaults: [...known, { name, at, how, cause: details.cause }] });
      return;
    }
    const record = () => this.#record(member, { ...details, name, at, how });
    const armed = faults.filter((fault) => isArmedError(fault, member.index)).map(injectionName);
    if (armed.length === 0) record();
    // A node may exit on EIO before Gameday has heard that its call failed.
    else
      setTimeout(() => {
        if (!this.#hasStruck(armed, member.index)) record();
      }, HEARING_MS).unref();
  }

  #hasStruck(names: readonly string[], position: number): boolean {
    return this.#context.journal.record.faults.some(
      (fault) =>
        names.includes(injectionName(fault)) &&
        fault.injectedAt !== undefined &&
        struckMembers(fault).includes(position),
    );
  }

  #record(member: Exiting, details: ExitDetails & Pick<ExitRecord, 'name' | 'at' | 'how'>): void {
    const { options, journal } = this.#context;
    const { scenario, manifest } = options.loaded;
    const { name, at, how, cause, wasRestarted } = details;
    const { exits = [] } = journal.record;
    if (at > this.#closedAt || options.signal.aborted) return;
    const earlier = exits.find((exit) => exit.name === name);
    const targets = exitTargets(member, scenario, manifest);
    const isRestart = wasRestarted && mayBeOnPurpose(details) && !targets.includes(`node:${member.index}`);
    if (earlier !== undefined) {
      const { count, laterCrashes = [] } = earlier;
      const isKept = endingOfExit({ how, cause }).isCrash && laterCrashes.length < LATER_CRASHES_MAX;
      const more = { count: count + 1, ...(isKept && { laterCrashes: [...laterCrashes, { at, how, cause }] }) };
      const lastCause = cause === earlier.cause ? undefined : cause;
      const restarts = isRestart ? earlier.restarts?.concat(at).slice(-RESTARTS_MAX) : undefined;
      journal.update({
        exits: exits.map((exit) => (exit === earlier ? { ...exit, ...more, restarts, lastCause } : exit)),
      });
      return;
    }
    const target = targets[0]!;
    const marks = {
      ...(member.name !== name && { member: member.name }),
      ...(details.diagnosis && { diagnosis: details.diagnosis }),
      ...(details.isForSlowness && { isForSlowness: details.isForSlowness }),
      ...(wasRestarted && { wasRestarted }),
      ...(isRestart && { restarts: [at] }),
      ...(mayExit(member, scenario, manifest) && { isAllowed: true as const }),
    };
    journal.update({ exits: [...exits, { name, target, at, how, cause, count: 1, ...marks }] });
  }
}

function unexpectedText({ code, signal }: ExitStatus): string {
  return signal ? `was unexpectedly killed by ${signal}` : `exited unexpectedly with code ${code}`;
}

/**
 * Whether the end is the doing of a limit of memory, or is the last in a loop of restarts on a full disk. The heal of both takes a
 * moment, and so does the report of an end.
 */
function isOfShortage(fault: FaultRecord, status: ExitStatus, details: ExitDetails & { at: number }): boolean {
  const { kind, healthAskedAt, error, healedAt = error === undefined ? details.at : 0 } = fault;
  const isKilled = status.isOutOfMemory || status.signal === 'SIGKILL' || status.code === KILLED_CODE;
  const isItsEnd = kind === 'memory_limit' ? isKilled : kind === 'disk_full' && details.wasRestarted;
  const isInTime = healthAskedAt !== undefined && healthAskedAt <= details.at && details.at <= healedAt + AFTER_HEAL_MS;
  return isItsEnd === true && isInTime;
}

function isArmedError(fault: FaultRecord, position: number): boolean {
  const { kind, injectedAt, noEffect, error } = fault;
  return (
    kind === 'io_error' && (injectedAt ?? noEffect ?? error) === undefined && struckMembers(fault).includes(position)
  );
}

/** The record of a fault lists no containers other than nodes and servers, but its plan may. */
function isTarget(fault: FaultRecord, position: number, scenario: Scenario): boolean {
  const nodes = struckMembers(fault);
  if (nodes.length > 0) return nodes.includes(position);
  const plan = scenario.faults.find(({ name }) => name === fault.name);
  return (plan?.containers ?? plan?.candidates)?.includes(position) ?? position >= processesOf(scenario);
}

/** Whether the fault was in force at that time, and may end its targets. */
function isEnding(fault: FaultRecord, at: number): boolean {
  const { kind, healthBefore, injectedAt = at, healedAt, error } = fault;
  // A fault that waits for a call does nothing until then.
  const hasBegun = (waitsForCall(fault) ? fault.injectedAt : healthBefore) !== undefined;
  const isInForce = hasBegun && (healedAt === undefined ? error === undefined : injectedAt <= at && at <= healedAt);
  return (ENDING_FAULTS.includes(kind) || killsCaller(fault)) && isInForce;
}
