/**
 * What a container uses. Docker's API gives the processor time, the memory, the threads and the traffic. The descriptors and the
 * connections come from `/proc`, and so only if the container runs on this machine's kernel.
 */

import { freemem } from 'node:os';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import type { Usage } from '../../members/member.ts';
import { bytesIn, type DiskUse, fileSystemUse, fromDu, WALK_MS_MAX } from '../../programs/disk/disk_use.ts';
import { docker } from '../../programs/docker.ts';
import { descriptorsOf, type Holdings } from '../../programs/process/holdings.ts';
import { type AskEngine, engineAsker, receivedBytes, type Stats } from './stats.ts';

/** The processor time of one request for the stats, in Docker and in this process. */
const COST_MS = 3;
/** Linux allows no more threads, so a higher limit is none. */
const THREADS_MAX = 2 ** 22;

/** The fields that are read from `GET /containers/{id}/json`. */
interface Inspected {
  readonly Id: string;
  readonly State: { readonly Pid: number; readonly StartedAt: string };
  readonly HostConfig: { readonly Memory?: number };
  readonly Mounts?: readonly Mount[];
  /** The size of the writable layer, if it was asked for. */
  readonly SizeRw?: number;
}

interface Mount {
  readonly Type: string;
  readonly Source: string;
  readonly Destination: string;
  readonly RW: boolean;
}

/** One start of a container. */
interface Life {
  readonly inspected: Inspected;
  readonly isLocal: boolean;
}

/** Returns a function that reads a container's usage. That resolves with undefined if the container does not run. */
export function usageReader(ask: AskEngine = engineAsker()): (id: string) => Promise<Usage | undefined> {
  const lives = new Map<string, Life>();
  // Only `/proc` shows without a request that a container has not started again.
  const lifeOf = async (id: string) => {
    const known = lives.get(id);
    if (known?.isLocal && isLocal(known.inspected)) return known;
    const inspected = await ask<Inspected>(`/containers/${id}/json`);
    if (!inspected?.State.Pid) return undefined;
    return lives.set(id, { inspected, isLocal: isLocal(inspected) }).get(id);
  };
  return async (id) => {
    const stats = await ask<Stats>(`/containers/${id}/stats?stream=false&one-shot=true`);
    const cpuSeconds = (stats?.cpu_stats?.cpu_usage?.total_usage ?? 0) / 1e9;
    const life = cpuSeconds > 0 && (await lifeOf(id));
    if (!stats || !life) return undefined;
    const { networks, memory_stats: memory } = stats;
    const memoryBytes = memory?.stats?.anon ?? memory?.stats?.total_rss ?? 0;
    const { Pid, StartedAt } = life.inspected.State;
    return {
      cpuSeconds,
      memoryBytes,
      receivedBytes: networks && receivedBytes(networks),
      sentBytes: networks && Object.values(networks).reduce((sum, { tx_bytes = 0 }) => sum + tx_bytes, 0),
      probes: {
        life: `${id} ${StartedAt}`,
        costMs: COST_MS,
        holdings: () => holdingsOf(life, stats, memoryBytes),
        // A container without networks of its own is in the namespace of another, or of the machine.
        connections: async (tables) => {
          if (!life.isLocal) return undefined;
          return networks ? tables.around(Pid) : tables.heldBy(processesOf(life.inspected));
        },
        disk: (signal) => diskUse(life, ask, signal),
      },
    };
  };
}

/** Whether the process id that Docker names is that of the container here, too. With Docker Desktop it is not. */
function isLocal({ Id, State }: Inspected): boolean {
  return textOrEmpty(`/proc/${State.Pid}/cgroup`).includes(Id);
}

/** Lists the processes of the container's control group, with cgroup v1 or v2. */
function processesOf({ Id, State }: Inspected): number[] {
  const groups = textOrEmpty(`/proc/${State.Pid}/cgroup`).matchAll(/^\d+:(pids|):(.*)$/gm);
  const lists = [...groups]
    .filter(([, , path]) => path!.includes(Id))
    .map(([, controller, path]) => textOrEmpty(`/sys/fs/cgroup/${controller}${path}/cgroup.procs`));
  return [...new Set(lists.join('\n').match(/\d+/g))].map(Number);
}

async function holdingsOf({ inspected, isLocal }: Life, stats: Stats, memoryBytes: number): Promise<Holdings> {
  const { current, limit = 0 } = stats.pids_stats ?? {};
  const hasOnlyMachineLimit = isLocal && !inspected.HostConfig.Memory;
  return {
    ...(isLocal && (await descriptorsOf(processesOf(inspected)))),
    threads: current || undefined,
    maxThreads: limit > 0 && limit <= THREADS_MAX ? limit : undefined,
    memoryLimitBytes: hasOnlyMachineLimit ? memoryBytes + freemem() : stats.memory_stats?.limit,
  };
}

async function diskUse({ inspected, isLocal }: Life, ask: AskEngine, signal: AbortSignal): Promise<DiskUse> {
  const mounts = (inspected.Mounts ?? []).filter(({ Type, RW }) => RW && (Type === 'volume' || Type === 'bind'));
  const sized = await ask<Inspected>(`/containers/${inspected.Id}/json?size=true`, signal);
  if (sized === undefined) return {};
  const outside = isLocal ? await fromOutside(inspected, mounts, signal) : {};
  const { diskBytes, diskFreeBytes } =
    outside.diskBytes === undefined ? await fromInside(inspected, mounts, signal) : outside;
  // Docker leaves out a size of 0, and says -1 if it has failed.
  const { SizeRw: layer = 0 } = sized;
  return { diskBytes: diskBytes === undefined || layer < 0 ? undefined : diskBytes + layer, diskFreeBytes };
}

/** Only root may read Docker's volumes from outside. */
async function fromOutside({ State }: Inspected, mounts: readonly Mount[], signal: AbortSignal): Promise<DiskUse> {
  const sources = mounts.map(({ Source }) => Source);
  const { diskFreeBytes } = await fileSystemUse(sources[0] ?? `/proc/${State.Pid}/root`);
  return { diskBytes: await bytesIn(sources, signal), diskFreeBytes };
}

/** Runs the image's own `du` and `df`. Without them, the size of the mounts is unknown. */
async function fromInside({ Id }: Inspected, mounts: readonly Mount[], stop: AbortSignal): Promise<DiskUse> {
  if (mounts.length === 0) return { diskBytes: 0 };
  const script = 'du -skx "$@" 2>/dev/null; df -Pk "$1"; true';
  const words = ['exec', '--user', '0', Id, 'sh', '-c', script, 'sh', ...mounts.map(({ Destination }) => Destination)];
  const output = await docker(words, { signal: withTimeLimit(stop, WALK_MS_MAX) }).catch(() => '');
  const free = / (\d+) +\d+% /.exec(output)?.[1];
  return { diskBytes: fromDu(output), diskFreeBytes: free === undefined ? undefined : 1024 * Number(free) };
}
