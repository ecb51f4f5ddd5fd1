/** Draws the load of a trial. */
import type { Prng } from '../../../basics/prng.ts';
import { type Fault, type Load, timeText, wholeSeconds } from '../design.ts';
import type { Choices, WorkloadChoice } from '../space.ts';
import type { Times } from './observations.ts';
import { evenly, oneIn, type Sampler, type Weights } from './sampler.ts';
import { between } from './settings.ts';

const CLIENTS = [4, 8, 16, 32];
/** Few keys make clients collide, and many make the system's own work slow. Undefined is the workload's default. */
const KEYS = [1, 3, undefined, 50, 1000];
/**
 * A fast load brings snapshots and races. Under a slow one, nothing overwrites what a fault has left. A patient one has no
 * fixed clients: it goes on while some operations wait for a node that is away, and hears what that answers on its return.
 */
const PACES: readonly { readonly rate?: number; readonly isPatient?: true }[] = [
  {},
  { rate: 150 },
  { rate: 40, isPatient: true },
];
/** A call is awaited for 40 % of the deadline, and that of a patient load outlasts an election. */
const PATIENT_ELECTIONS = 5;
const PATIENT_MS_MIN = 6000;
const PATIENT_MS_MAX = 15_000;
const VALUE_BYTES: Weights<number | undefined> = [
  [undefined, 6],
  [1000, 1],
  [16_000, 1],
  [200_000, 1],
];
/** The most bytes that a load writes each second, and with which it creates its keys. Nodes may have small disks. */
const BYTES_PER_SECOND_MAX = 2_000_000;
const SET_UP_BYTES_MAX = 8_000_000;
/** The rate of a system's own scenario is multiplied by one of these. */
const RATE_FACTORS = [0.5, 1, 2];
const PLAIN_CLIENTS = 16;
/** A client that waits for a node that is cut off adds nothing to the history. */
const SHORT_DEADLINE = '2s';

/** Returns the load of the first trial, which has to work before anything is known about the connection. */
export function plainLoad({ workloads: [workload], scripts: [script] }: Choices): Load {
  return workload === undefined ? withDeadline(script!) : { workload: workload.name, clients: PLAIN_CLIENTS };
}

export function drawLoad(choices: Choices, { electionMs }: Times, sampler: Sampler, random: Prng): Load {
  if (choices.workloads.length === 0)
    return variedScript(sampler.draw('script', evenly(choices.scripts)), sampler, random);
  const name = sampler.draw('workload', evenly(choices.workloads.map((each) => each.name)));
  const workload = choices.workloads.find((each) => each.name === name)!;
  const keys = drawKeys(workload, sampler);
  const sizes = VALUE_BYTES.filter(([bytes = 0]) => bytes * (keys ?? 1) <= SET_UP_BYTES_MAX);
  const valueBytes = workload.hasValueSize ? sampler.draw('value size', sizes) : undefined;
  const { rate, isPatient } = workload.isRacy ? PACES[0]! : sampler.draw(`pace of ${name}`, evenly(PACES));
  const patientMs = Math.min(PATIENT_MS_MAX, Math.max(PATIENT_MS_MIN, wholeSeconds(PATIENT_ELECTIONS * electionMs)));
  const clients = sampler.draw(`clients of ${name}`, evenly(CLIENTS));
  // Clients that follow the leader wait with it, and do not write to its successor meanwhile.
  const routes: Weights<Load['sendTo']> = [
    ['leader', 1],
    ['any', isPatient ? 3 : 1],
  ];
  // A transfer that a follower rejects has an unknown outcome, and many of those would hide a lost one.
  const route = () => (name === 'bank' ? 'leader' : sampler.draw(`route of ${name} ${isPatient}`, routes));
  const rateMax = valueBytes && Math.floor(BYTES_PER_SECOND_MAX / valueBytes);
  return {
    workload: name,
    clients: isPatient ? undefined : clients,
    rate: rate === undefined ? rateMax : Math.min(rate, rateMax ?? rate),
    keys,
    valueBytes,
    mix: drawMix(workload, sampler, random),
    sendTo: choices.hasLeader ? route() : undefined,
    deadline: isPatient ? timeText(patientMs) : SHORT_DEADLINE,
  };
}

/** In some trials the clients are idle around the start or the end of a few faults. */
export function drawIdleTimes(
  load: Load,
  faults: readonly Fault[],
  untilMs: number,
  sampler: Sampler,
  random: Prng,
): NonNullable<Load['idle']> {
  if (load.workload === undefined || load.clients === undefined || !sampler.draw('idle', oneIn(2))) return [];
  const idle: { atMs: number; forMs: number }[] = [];
  let freeAtMs = 2000;
  for (const fault of faults) {
    const time = {
      atMs: fault.atMs + random.pick([0, fault.lastsMs]) - between(random, 200, 1000),
      forMs: between(random, 1000, 3000),
    };
    if (time.atMs < freeAtMs || time.atMs + time.forMs >= untilMs) continue;
    idle.push(time);
    freeAtMs = time.atMs + 4 * time.forMs;
  }
  return idle;
}

function drawKeys({ name, keysMin = 1, keysMax }: WorkloadChoice, sampler: Sampler): number | undefined {
  if (keysMax === 0) return undefined;
  return sampler.draw(`keys of ${name}`, evenly(KEYS.filter((keys = keysMin) => keys >= keysMin && keys <= keysMax)));
}

/**
 * One kind of operation is drawn, and gets the greatest weight. Each other kind is on or off, as in swarm testing
 * (Groce et al., ISSTA 2012).
 */
function drawMix({ name, writes, reads, core }: WorkloadChoice, sampler: Sampler, random: Prng): Load['mix'] {
  const kinds = [...writes, ...reads];
  if (kinds.length < 2) return undefined;
  const featured = sampler.draw(`operation of ${name}`, evenly(kinds));
  const share = random.pick([0, 0.5, 0.5, 1]);
  const on = new Set([featured, ...kinds.filter((kind) => random.float() < share || kind === core)]);
  // Deletes need another write beside them.
  const adding = writes.filter((kind) => kind !== 'delete' && kind !== 'compare_and_set');
  const needsWrite = on.has('delete') || !writes.some((kind) => on.has(kind));
  if (needsWrite && adding.length > 0 && !adding.some((kind) => on.has(kind))) on.add(random.pick(adding));
  // Without reads, only the end of the trial shows anything.
  if (reads.length > 0 && !reads.some((kind) => on.has(kind))) on.add(random.pick(reads));
  const weightOf = (kind: string) =>
    on.size === 1 ? 1 : kind === featured || kind === core ? 8 : random.pick([1, 1, 2, 8]);
  return Object.fromEntries(kinds.filter((kind) => on.has(kind)).map((kind) => [kind, weightOf(kind)]));
}

/** k6 prepares a client for each operation that may be open, so a short deadline also lets it start sooner. */
function withDeadline(load: Load): Load {
  return load.rate === undefined ? load : { ...load, deadline: load.deadline ?? SHORT_DEADLINE };
}

function variedScript(load: Load, sampler: Sampler, random: Prng): Load {
  // Without a rate the script's own executors make the load.
  if (load.rate === undefined) return load;
  return {
    ...withDeadline(load),
    rate: Math.ceil(load.rate * sampler.draw(`rate of ${load.script}`, evenly(RATE_FACTORS))),
    // A counted load with too few clients would outlast its duration.
    clients: load.clients && load.clients * random.pick([1, 2]),
    readShare: random.pick([undefined, undefined, '10%', '80%']),
  };
}
