import type { NodeFaultSet } from '../../../api/system.ts';
import { ServiceError } from '../../kit/errors.ts';
import { FaultSwitches, type FaultSwitchesParts } from '../../kit/fault_switches.ts';
import type { Decorators } from '../driver/decorators.ts';
import { flipBit } from '../storage/bit_flip.ts';
import { FileSystemDisk } from '../storage/disk.ts';
import { FaultyDisk } from '../storage/faulty_disk.ts';
import { diskFaults, MISBEHAVIOURS, type Misbehaviour } from './fault_set.ts';
import { FaultyTransport } from './faulty_transport.ts';
import { EarlyLog, ForgetfulState, uncounted, withoutCheckpoints } from './misbehaviours.ts';

interface KvFaultsParts extends FaultSwitchesParts {
  readonly dataDirectory: string;
  /** Ends the process at once, as a power cut would. */
  readonly die: () => void;
}

/** The faults of this node: what is in force, and the decorators that obey it. Made only for a node with `--faults`. */
export class KvFaults extends FaultSwitches<Misbehaviour> {
  readonly decorators: Decorators;
  readonly #parts: KvFaultsParts;
  #disk: FaultyDisk | null = null;

  constructor(parts: KvFaultsParts) {
    super(parts, MISBEHAVIOURS);
    this.#parts = parts;
    this.decorators = this.#decorators();
  }

  /**
   * Replaces the active faults with this set.
   * @throws ServiceError CONFLICT when a bit is to be flipped and there is no record yet
   */
  override async apply(set: NodeFaultSet): Promise<void> {
    if (set.disk?.flip_bit === true && this.set.disk?.flip_bit !== true) await this.#flipBit();
    await super.apply(set);
    if (diskFaults(set).lie === null) await this.#disk?.settle();
  }

  protected override activeKinds(): Readonly<Record<string, boolean>> {
    const disk = diskFaults(this.set);
    return {
      ...super.activeKinds(),
      disk_full: disk.full,
      slow_fsync: disk.slowFsyncMs > 0 && disk.slowFsyncProbability > 0,
      lying_fsync: disk.lie !== null,
      torn_write: disk.tornWrite,
      flipped_bit: this.set.disk?.flip_bit === true,
    };
  }

  async #flipBit(): Promise<void> {
    const { dataDirectory, random, logger } = this.#parts;
    const flipped = await flipBit(new FileSystemDisk(), `${dataDirectory}/wal`, random);
    if (flipped === null) {
      throw new ServiceError('CONFLICT', 'disk.flip_bit: the log needs at least two records; write something first');
    }
    logger.warn(flipped, 'a bit of the log was flipped');
  }

  #decorators(): Decorators {
    const { random, die } = this.#parts;
    const active = (how: Misbehaviour) => () => this.misbehaves(how);
    return {
      clock: {
        wallMs: () => Date.now() + (this.set.clock?.skew_ms ?? 0),
        tickRate: () => this.set.clock?.rate ?? 1,
      },
      disk: (below, observer) => {
        const faults = () => diskFaults(this.set);
        this.#disk = new FaultyDisk({ faults, below, observer, random: random.fork('disk'), die });
        return this.#disk;
      },
      log: (log) => new EarlyLog(log, active('acknowledge-early')),
      transport: (transport) => new FaultyTransport(transport, () => this.set.messages ?? {}, random.fork('messages')),
      peerEvents: (events) => withoutCheckpoints(events, active('mute-checkpoints')),
      stateMachine: (state) => new ForgetfulState(state, active('skip-apply')),
      writeEvents: (events) => uncounted(events, active('unaudited')),
    };
  }
}
