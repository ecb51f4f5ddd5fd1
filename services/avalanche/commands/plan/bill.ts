/** Computes the cost of a run on one cloud, with all machines in one zone. */
import { GamedayError } from '../../../../orchestrator/index.ts';
import type { Cloud } from './prices.ts';
import { GIB, type Sizing } from './sizing.ts';

/**
 * The part of a machine that pods cannot request. The kubelet keeps up to 0.18 cores of 8 (AKS) and 2.2 GiB of 16 (EKS); the rest is assumed for
 * the daemons of network, volumes, metrics and Chaos Mesh.
 */
const RESERVED = { cores: 0.7, memoryGiB: 3.5 };
/** The assumed size of a machine's boot disk, which is priced like a volume. */
const BOOT_DISK_GIB = 50;
const HOURS_PER_MONTH = 730;
/** With pods spread evenly over three zones, the share of the bytes that leave theirs. */
const SHARE_BETWEEN_ZONES = 2 / 3;

export interface Machines {
  /** The number of machines for the nodes. The runner has one more. */
  readonly count: number;
  readonly podsEach: number;
  readonly cores: number;
}

/** The cost of a run, in US dollars. */
export interface Bill {
  /** The nodes' machines, at on-demand prices. */
  readonly machines: number;
  /** The runner's machine and the control plane, always at on-demand prices. */
  readonly runner: number;
  /** The pods' volumes and the machines' boot disks. */
  readonly volumes: number;
  readonly onDemand: number;
  readonly spot: number;
  readonly spotSaves: number;
  readonly threeZonesAdd: number;
}

/** @throws USAGE when no pod fits on the cloud's machine */
export function fitMachines({ pods, requests }: Sizing, { machine }: Cloud): Machines {
  const room = Math.floor(
    Math.min(
      (machine.cores - RESERVED.cores) / requests.cores,
      (machine.memory_gib - RESERVED.memoryGiB) / requests.memoryGiB,
    ),
  );
  if (room < 1) {
    const needed = `${requests.cores + RESERVED.cores} cores and ${requests.memoryGiB + RESERVED.memoryGiB} GiB`;
    throw new GamedayError('USAGE', `no pod fits on a ${machine.type}: with kubelet and daemons it needs ${needed}`);
  }
  const count = Math.ceil(pods / room);
  return { count, podsEach: Math.min(pods, room), cores: count * machine.cores };
}

export function computeBill(sizing: Sizing, cloud: Cloud): Bill {
  const { hours, pods, volumeGiB, sentBytes } = sizing;
  const { prices } = cloud;
  const { count } = fitMachines(sizing, cloud);
  const machines = count * hours * prices.machine_hour.usd;
  const spotMachines = count * hours * prices.spot_machine_hour.usd;
  const runner = hours * (prices.runner_hour.usd + prices.control_plane_hour.usd);
  const diskGiB = pods * volumeGiB + (count + 1) * BOOT_DISK_GIB;
  const volumes = (diskGiB * hours * prices.volume_gib_month.usd) / HOURS_PER_MONTH;
  return {
    machines,
    runner,
    volumes,
    onDemand: machines + runner + volumes,
    spot: spotMachines + runner + volumes,
    spotSaves: machines - spotMachines,
    threeZonesAdd: (sentBytes / GIB) * SHARE_BETWEEN_ZONES * prices.between_zones_gib.usd,
  };
}

export function addBills(bills: readonly Bill[]): Bill {
  const sum = (name: keyof Bill) => bills.reduce((all, bill) => all + bill[name], 0);
  return {
    machines: sum('machines'),
    runner: sum('runner'),
    volumes: sum('volumes'),
    onDemand: sum('onDemand'),
    spot: sum('spot'),
    spotSaves: sum('spotSaves'),
    threeZonesAdd: sum('threeZonesAdd'),
  };
}
