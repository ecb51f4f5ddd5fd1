/** The JSON of `bombarder`, and of `verify`, which both programs have. */
import { z } from 'zod';
import type { FollowerSync, ResyncAccepted, SyncStatus } from '../../../services/kv/api.ts';
import { flag, list, number, numbers, optional, text, texts } from './fields.ts';
import { mirror } from './mirror.ts';

const agreement = z.enum(['equal', 'different', 'inconclusive']);

const verify = z.object({
  result: agreement,
  index: number.describe('The applied index at which the states were compared.').nullable(),
  sentence: text,
  nodes: list({
    node: number.nullable(),
    url: text,
    reachable: flag,
    role: text.nullable(),
    applied_index: number.nullable(),
    entries: number.nullable(),
    state_hash: text.nullable(),
  }),
});

const nodes = list({
  url: text,
  reachable: flag.describe('If false, the node has only its url.'),
  ...optional({
    node: number,
    health: text.nullable(),
    role: text,
    term: number,
    entries: number,
    commit_index: number,
    applied_index: number,
    state_hash: text,
  }),
});

const follower = mirror<FollowerSync>()(
  z.object({
    node_id: number,
    address: text,
    status: z.enum(['healthy', 'lagging', 'desynced', 'snapshotting']),
    last_replicated_index: number,
    lag: number,
    last_contact_ms: number.nullable(),
    consecutive_failures: number,
    snapshot: z.object({ index: number, bytes_sent: number, bytes_total: number }).optional(),
  }),
);

const sync = mirror<SyncStatus>()(
  z.object({ leader_id: number, term: number, commit_index: number, last_index: number, followers: z.array(follower) }),
);

const resyncAccepted = mirror<ResyncAccepted>()(
  z.object({ target: text, node_id: number, leader_id: number, snapshot_index: number }),
);

const load = z.object({
  load: text.describe('The name of the command.'),
  nodes: texts,
  count: number,
  concurrency: number,
  planned: number,
  operations: number,
  succeeded: number,
  failed: number,
  success_rate: number,
  seconds: number,
  operations_per_second: number,
  latency_ms: z.object({ p50: number, p95: number, p99: number, max: number }).nullable(),
  attempts: z.record(text, number),
  stale_reads: number,
  duplicate_writes: number,
  chaos: z
    .object({
      promised_kills: number,
      kills: number,
      events: list({
        step: z.enum(['killed', 'ready']),
        node: number,
        role: text,
        atMs: number,
        recoveryMs: number.optional(),
      }),
    })
    .optional(),
  consistency: verify,
  directory: text,
});

export const KV_DOCUMENTS = {
  verify,
  clusterStart: z.object({ started: numbers, data_directory: text, nodes }),
  clusterStop: z.object({ ended: list({ node: number, pid: number }) }),
  clusterStatus: z.object({ nodes }),
  syncStatus: sync.extend({ leader_url: text }),
  resync: resyncAccepted.extend({
    how: z.enum(['installed', 'needless', 'missing']),
    follower: follower.nullable(),
    state: agreement,
    resynced: flag,
    seconds: number,
  }),
  load,
};
