import type { Prng } from '../../../../kit/prng.ts';
import type { Receiver } from '../../../cluster/machines.ts';
import type { Network } from '../network.ts';
import { ProcessElectorate } from './electorate.ts';
import {
  BROUGHT,
  CHECKED,
  GATHERED,
  PROGRESS,
  QUERY,
  STATEMENT,
  STORED,
  TICK,
  VERIFIED,
  VERTEX,
  VOTES,
} from './events.ts';
import type { Peers } from './host.ts';
import { Ledger, type SharedVertex } from './ledger.ts';
import type { Brought, Poll, Said, Visit } from './messages.ts';
import { ScaledProcess } from './process.ts';

/** `acceptedShare` is of a vertex of this age. */
const PROBE_US = 10_000_000;

/**
 * The scaled mode. Each process has the core's `Conflicts` and `Round`, but no graph: what the processes have of a vertex is an array of bytes.
 * Each message between processes is an event.
 */
export class ScaledNetwork implements Receiver, Peers {
  readonly shared: Network;
  readonly ledger: Ledger;
  readonly electorate: ProcessElectorate;
  readonly random: Prng;
  readonly processes: readonly ScaledProcess[];
  /** The latest vertex at each call of `acceptedShare`. */
  readonly #probes: SharedVertex[] = [];

  /** @param isSplit whether the nodes of a process may differ in what they sign; following that takes several times as long */
  constructor(shared: Network, isSplit: boolean) {
    const { machines } = shared;
    this.shared = shared;
    this.electorate = new ProcessElectorate(shared, isSplit ? shared.hostNodes : 1);
    this.ledger = new Ledger(this.electorate.stakes);
    this.random = machines.fork('choices');
    this.processes = Array.from({ length: machines.count }, (_, index) => new ScaledProcess(this, index));
    machines.receiver = this;
  }

  receive(machine: number, kind: number, value: number, reference: unknown): void {
    const to = this.processes[machine]!;
    if (kind === VERTEX) to.vertices.arrived(reference as Visit);
    else if (kind === STORED) to.vertices.stored(reference as Visit);
    else if (kind === GATHERED) to.relays.gather(reference as Visit, value);
    else if (kind === TICK) to.onTick();
    else if (kind === VOTES) to.polls.answered(reference as Poll, value);
    else if (kind === VERIFIED) to.relays.pass(reference as Visit);
    else if (kind === BROUGHT) to.relays.count(reference as Brought);
    else if (kind === STATEMENT) to.checkpoints.arrived(reference as Said, value);
    else if (kind === CHECKED) to.checkpoints.take(reference as Said);
    else if (kind === QUERY) to.polls.asked(reference as Poll, value === 1);
    else if (kind === PROGRESS) to.checkpoints.compare(value);
  }

  acceptedShare(): number {
    const { machines } = this.shared;
    const probes = this.#probes;
    const latest = this.ledger.open.at(-1);
    if (latest !== undefined && latest !== probes.at(-1)) probes.push(latest);
    const isDue = (probe: SharedVertex | undefined) =>
      probe !== undefined && probe.times.sentUs <= machines.now - PROBE_US;
    while (isDue(probes[1])) probes.shift();
    if (!isDue(probes[0])) return Number.NaN;
    const { settledAt } = probes[0]!;
    const knowing = this.processes.filter(({ index, height }) => machines.isUp(index) && settledAt <= height);
    return knowing.length / machines.count;
  }
}
