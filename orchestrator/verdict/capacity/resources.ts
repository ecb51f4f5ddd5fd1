/** Finds a limit in what Gameday measures from outside: the members' CPU, memory and exits, and the limits of the test itself. Pure. */
import { listText } from '../../../basics/list_text.ts';
import { MACHINE_FULL, mistakeOfScript, NOT_STARTED } from '../../model/capacity.ts';
import { valueText } from '../differences/signal.ts';
import { type Finder, percentText, type Scene, type Seen, usageIn } from './scene.ts';

/** Requests wait for a quota well before it is used up. */
const AT_LIMIT = { cpu: 0.8, memory: 0.95 };
/** One thread uses one core, and a runtime's other threads a little more. */
const ONE_CORE = { surely: [0.93, 1.07], nearly: [0.8, 1.25] } as const;
const BUSY_CORES = 0.8;
const RISEN = 1.2;
/** A step's lead-in is not in its span, and an exit is noticed a moment later. */
const EXIT_MS = 2000;
/** A run that asks for fewer cores gets them on a busy machine, too. */
const COMPETING_CORES = 0.5;
/** If a control group limits the cores, the machine may look idle while the run has taken this share of them. */
const QUOTA_FULL = 0.85;
const NAMED_MAX = 3;

/** A member that is as busy at half of the load has other work. */
function workingIn(scene: Scene): Seen[] {
  return usageIn(scene, 'CPU time').filter(({ before, after }) => after > RISEN * before);
}

/** A process that has ended explains all else. */
export const exit: Finder = ({ exits, step }) => {
  const ended = exits.find(({ at }) => at > step.from - EXIT_MS && at < step.to + EXIT_MS);
  return (
    ended && {
      kind: 'exit',
      member: ended.name,
      text: `${ended.name} ${ended.how}${ended.cause ? `: ${ended.cause}` : ''}`,
    }
  );
};

export const cpuLimit: Finder = (scene) => {
  const full = workingIn(scene).find(({ signal, after }) => after >= AT_LIMIT.cpu * (signal.limit ?? Infinity));
  if (full === undefined) return undefined;
  const { member, after, signal } = full;
  const text = `${member} is at its CPU limit: it uses ${percentText(after)} of a core, and may use ${percentText(signal.limit!)}`;
  return { kind: 'cpu', member, text };
};

/** A heap that fills its limit at any load is no news. */
export const memoryLimit: Finder = (scene) => {
  const full = usageIn(scene, 'memory').find(({ signal: { limit = Infinity }, before, after }) => {
    return after >= AT_LIMIT.memory * limit && before < AT_LIMIT.memory * limit;
  });
  const limit = full && valueText(full.signal.limit!, 'bytes');
  return full && { kind: 'memory', member: full.member, text: `${full.member} is at its memory limit of ${limit}` };
};

export const busyBridge: Finder = ({ step: { cores } }) =>
  (cores.bridge ?? 0) >= BUSY_CORES
    ? { kind: 'bridge', text: `Gameday's bridge, which runs the driver, uses ${percentText(cores.bridge!)} of a core` }
    : undefined;

export const scriptMistake: Finder = ({ step }) => {
  const seen = mistakeOfScript(step);
  const why = 'Each step has more users than the script asks for, and counts users and iterations from the start';
  return seen === undefined
    ? undefined
    : { kind: 'script', text: `the script may have run out of data: ${seen}. ${why}; see logs/k6-steps.log` };
};

/** All its users were in an iteration, although the answers were as quick as before. */
export const lackOfUsers: Finder = ({ step: { missed, meanSeconds = 0 }, usualSeconds = 0 }) =>
  String(missed) === NOT_STARTED && meanSeconds < 2 * usualSeconds + 0.05
    ? { kind: 'k6', text: 'k6 could not start all iterations, although the service answered quickly' }
    : undefined;

/** Returns who uses the cores of k6's machine, the greediest first. */
function usersOf(scene: Scene) {
  const { step, machine } = scene;
  const members = machine.hasMembers ? usageIn(scene, 'CPU time') : [];
  return [
    ...members.map(({ member, after }) => ({ name: member, cores: after, isMember: true })),
    ...Object.entries(step.cores).map(([name, cores]) => ({ name, cores, isMember: false })),
  ].sort((one, other) => other.cores - one.cores);
}

function isMachineFull(scene: Scene): boolean {
  const { step, machine } = scene;
  const used = usersOf(scene).reduce((sum, { cores }) => sum + cores, 0);
  // Without procfs, k6's share is not known.
  const isCompeting = used >= COMPETING_CORES || step.cores.k6 === undefined;
  return (step.machineBusy >= MACHINE_FULL && isCompeting) || used >= QUOTA_FULL * machine.cores;
}

/** Under a full machine every pool and queue fills, so only the CPU's users tell anything. */
export const fullMachine: Finder = (scene) => {
  if (!isMachineFull(scene)) return undefined;
  const users = usersOf(scene);
  const rest = scene.step.machineBusy * scene.machine.cores - users.reduce((sum, { cores }) => sum + cores, 0);
  const all = [...users.slice(0, NAMED_MAX + 1), { name: 'other programs', cores: rest }].filter(
    ({ cores }) => cores >= 0.05,
  );
  const shares = listText(all.map(({ name, cores }) => `${name} at ${percentText(cores)}`));
  const text = `the ${scene.machine.cores} CPUs of this machine are full${shares && ` (${shares} of a core)`}`;
  const [first] = users;
  if (first === undefined || first.cores < BUSY_CORES) return { kind: 'machine', text };
  if (first.isMember) return { kind: 'cpu', member: first.name, text: `${first.name} uses the most CPU, and ${text}` };
  return { kind: 'k6', text: `k6 cannot send more: ${text}` };
};

function oneCore([least, most]: readonly [number, number]): Finder {
  return (scene) => {
    const busy = workingIn(scene).find(({ after }) => after >= least && after <= most);
    if (busy === undefined) return undefined;
    const { member, after } = busy;
    const text = `${member} uses ${percentText(after)} of one CPU core, although the machine has more: one busy thread at a time`;
    return { kind: 'thread', member, text };
  };
}

export const busyThread = oneCore(ONE_CORE.surely);
/** Several threads may add up to this by chance, so a full pool is the likelier cause. */
export const nearlyBusyThread = oneCore(ONE_CORE.nearly);

/** Says what the members' CPU does, for a limit that is something else. */
export function cpuNote(scene: Scene): string | undefined {
  const members = usageIn(scene, 'CPU time');
  if (members.length === 0) return undefined;
  const shares = members.slice(0, NAMED_MAX).map(({ member, after }) => `${member} at ${percentText(after)}`);
  const isIdle = members[0]!.after < BUSY_CORES;
  return `${isIdle ? 'CPU is not the limit' : 'CPU, with 100 % for a core'}: ${shares.join(', ')}`;
}
