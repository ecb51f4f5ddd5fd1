import type { NodeFaultSet } from '../../../api/system.ts';
import { clock, messages, misbehaviour, object, share } from '../../kit/fault_schema.ts';
import type { DiskFaults } from '../storage/faulty_disk.ts';
import { FSYNC_LIES } from '../storage/faulty_disk.ts';

/**
 * The misbehaviours that a node can be told to show. Each fires an alert that no external fault could.
 *
 * | misbehaviour | what the node does |
 * |---|---|
 * | `stale-reads` | answers linearizable reads from what it has, without asking the leader |
 * | `forget-idempotency` | leaves the `Idempotency-Key` out of the commands that it proposes |
 * | `acknowledge-early` | calls its log durable before it is written |
 * | `skip-apply` | leaves some committed commands out of its state |
 * | `unaudited` | answers writes without counting them as checked |
 * | `lose-writes` | answers one write in ten with success, and does not make it |
 * | `mute-checkpoints` | neither tells its peers the hash of its state nor looks at theirs |
 */
export const MISBEHAVIOURS = [
  'stale-reads',
  'forget-idempotency',
  'acknowledge-early',
  'skip-apply',
  'unaudited',
  'lose-writes',
  'mute-checkpoints',
] as const;
export type Misbehaviour = (typeof MISBEHAVIOURS)[number];

const flag = { type: 'boolean' } as const;

/** JSON Schema of a `NodeFaultSet`. */
export const faultSetSchema = object({
  disk: object({
    full: flag,
    slow_fsync_ms: { type: 'number', minimum: 0, maximum: 60_000 },
    slow_fsync_probability: share,
    lie_about_fsync: { enum: [true, false, ...FSYNC_LIES] },
    torn_write: flag,
    flip_bit: flag,
  }),
  clock,
  messages: object({
    ...messages,
    to: { type: 'array', items: { type: 'integer', minimum: 0, maximum: 999_999_999 }, maxItems: 16 },
  }),
  misbehaviour: misbehaviour(MISBEHAVIOURS),
});

/** The part of a set that the disk obeys. */
export function diskFaults({ disk = {} }: NodeFaultSet): DiskFaults {
  const { full = false, slow_fsync_ms = 0, slow_fsync_probability = 1, torn_write = false } = disk;
  const { lie_about_fsync: lie = false } = disk;
  return {
    full,
    slowFsyncMs: slow_fsync_ms,
    slowFsyncProbability: slow_fsync_probability,
    lie: lie === true ? 'skip' : lie === false ? null : lie,
    tornWrite: torn_write,
  };
}
