/** The series `gameday_member_*`. A counter goes on over restarts, and a gauge is absent while it is unknown or its member is down. */

import type { Counter, Metrics } from '../../../basics/metrics.ts';
import type { Usage } from '../../members/member.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { Holdings } from '../../programs/process/holdings.ts';

const GAUGES = {
  cpuLimitCores: ['gameday_member_cpu_limit_cores', "CPU limit of the member's container."],
  memoryBytes: ['gameday_member_memory_bytes', 'Memory of the member, without cached files that the kernel can drop.'],
  memoryLimitBytes: [
    'gameday_member_memory_limit_bytes',
    "Memory limit of the member, or its usage plus the machine's available memory if it has no limit.",
  ],
  openFds: ['gameday_member_open_fds', "Open file descriptors of the member's processes."],
  maxFds: [
    'gameday_member_max_fds',
    'Open descriptors of the member, plus those that the process closest to its limit can still open.',
  ],
  threads: ['gameday_member_threads', "Threads of the member's processes."],
  maxThreads: ['gameday_member_max_threads', 'Thread limit of the member.'],
  connections: [
    'gameday_member_connections',
    'Open TCP connections of the member, including those that only the peer has closed.',
  ],
  diskBytes: [
    'gameday_member_disk_bytes',
    "Size of the member's data directory, or of its container's volumes and writable layer.",
  ],
  diskFreeBytes: ['gameday_member_disk_free_bytes', "Free space of the file system that holds the member's data."],
  diskRoomBytes: [
    'gameday_member_disk_room_bytes',
    "For a process: free space of the file system that holds the run's folder, plus the size of that folder.",
  ],
} as const;

const COUNTERS = {
  cpu: ['gameday_member_cpu_seconds_total', 'CPU time of the member, across restarts.'],
  network: ['gameday_member_network_bytes_total', 'Bytes that the member has received and sent, across restarts.'],
  written: [
    'gameday_member_written_bytes_total',
    'For a process: bytes that it has written to disks, across restarts.',
  ],
} as const;

const LABELS = ['member', 'group'] as const;

export type Figures = { readonly [Name in keyof typeof GAUGES]?: number | undefined };
type Counters = Record<keyof typeof COUNTERS, Counter<(typeof LABELS)[number]>>;
export type Named = Pick<ClusterNode, 'label' | 'group' | 'state' | 'member'>;

export function labelsOf({ label, group, member }: Named): Record<(typeof LABELS)[number], string> {
  return { member: label, group: member.container?.service ?? group };
}

export class MemberSeries {
  readonly #node: Named;
  readonly #counters: Counters;
  #life: string | undefined;
  /** The last readings in this life. */
  #readings: Partial<Record<keyof Counters, number>> = {};
  #figures: Figures & Pick<Holdings, 'sharedMemoryBytes'> = {};

  /** Returns the series of each member. */
  static create(nodes: readonly Named[], metrics: Metrics): MemberSeries[] {
    if (nodes.length === 0) return [];
    const describe = ([name, help]: readonly [string, string]) => ({
      name,
      help,
      labels: LABELS,
    });
    const counters = {
      cpu: metrics.counter(describe(COUNTERS.cpu)),
      network: metrics.counter(describe(COUNTERS.network)),
      written: metrics.counter(describe(COUNTERS.written)),
    };
    const all = nodes.map((node) => new MemberSeries(node, counters));
    for (const figure of Object.keys(GAUGES) as (keyof Figures)[])
      metrics.gauge({
        ...describe(GAUGES[figure]),
        collect: (gauge) => {
          gauge.reset();
          for (const series of all) {
            const value = figure === 'memoryLimitBytes' ? series.#memoryLimit(all) : series.#figures[figure];
            if (value !== undefined && series.#node.state !== 'stopped') gauge.set(labelsOf(series.#node), value);
          }
        },
      });
    return all;
  }

  private constructor(node: Named, counters: Counters) {
    this.#node = node;
    this.#counters = counters;
  }

  /** @param usage undefined if the member is down or could not be read */
  noteUsage(usage: Usage | undefined, holdings?: Holdings): void {
    if (usage === undefined) {
      this.#figures = {};
      return;
    }
    const { cpuSeconds, memoryBytes, receivedBytes, sentBytes = 0, probes } = usage;
    if (probes?.life !== this.#life) {
      this.#life = probes?.life;
      this.#readings = {};
      this.#figures = {};
    }
    this.#count('cpu', cpuSeconds);
    if (receivedBytes !== undefined) this.#count('network', receivedBytes + sentBytes);
    if (holdings?.writtenBytes !== undefined) this.#count('written', holdings.writtenBytes);
    const { connections, diskBytes, diskFreeBytes, diskRoomBytes } = this.#figures;
    const probed = { connections, diskBytes, diskFreeBytes, diskRoomBytes };
    this.#figures = { ...probed, ...holdings, memoryBytes };
  }

  note(figures: Figures): void {
    this.#figures = { ...this.#figures, ...figures };
  }

  /** If members share a memory limit, the limit of one is what the others do not use. */
  #memoryLimit(all: readonly MemberSeries[]): number | undefined {
    const { memoryLimitBytes, sharedMemoryBytes } = this.#figures;
    if (memoryLimitBytes === undefined || sharedMemoryBytes === undefined) return memoryLimitBytes;
    const others = all.filter((other) => other !== this && other.#node.state !== 'stopped');
    const taken = others.reduce((sum, other) => sum + (other.#figures.memoryBytes ?? 0), 0);
    return Math.min(memoryLimitBytes, sharedMemoryBytes - taken);
  }

  /** A reading goes down without a restart if one of the member's processes ends, or it loses a network. */
  #count(counter: keyof Counters, reading: number): void {
    this.#counters[counter].inc(labelsOf(this.#node), Math.max(0, reading - (this.#readings[counter] ?? 0)));
    this.#readings[counter] = reading;
  }
}
