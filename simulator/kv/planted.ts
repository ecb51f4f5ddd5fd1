import { leaveJoint } from '../../services/kv/core/raft/membership.ts';
import { raftRules } from '../../services/kv/core/raft/rules.ts';
import type { Restored, Term } from '../../services/kv/core/raft/types.ts';
import { decodeCommand, encodeCommand } from '../../services/kv/core/store/command.ts';
import type { PlantedBug } from '../planted.ts';
import { LeaseReader } from './lease_reader.ts';
import type { KvVariation } from './types.ts';

/** The planted bugs, in the order of the README's table. Section numbers refer to Ongaro's thesis. */
export const plantedBugs: readonly PlantedBug<KvVariation>[] = [
  // A node forgets in a crash whom it voted for, and votes again in the same term: two candidates may get a majority each.
  // Forbidden by §3.4 and §3.8: `votedFor` is on stable storage before the vote leaves.
  {
    name: 'vote-not-persisted',
    mistake: 'a vote is granted without being persisted',
    caughtBy: ['election-safety', 'log-matching', 'durability', 'leader-completeness'],
    seedsMax: 400,
    variation: {
      restored: (found) => found && { ...found, hardState: { ...found.hardState, vote: null } },
    },
  },
  // A node that starts again takes the term of its last entry for the current one. What it promised in later terms (votes, and to follow
  // their leaders) is forgotten.
  // Forbidden by §3.8: `currentTerm` is on stable storage before any message of that term leaves.
  {
    name: 'term-not-persisted',
    mistake: 'the term is not persisted, and is taken from the last entry after a crash',
    caughtBy: ['election-safety', 'log-matching'],
    seedsMax: 150,
    variation: {
      restored: (found) => {
        if (found === null || lastTerm(found) === found.hardState.term) return found;
        return { ...found, hardState: { ...found.hardState, term: lastTerm(found), vote: null } };
      },
    },
  },
  // A leader commits an entry of an earlier term as soon as a majority stores it. Such an entry can still be overwritten by a leader whose
  // last entry has a later term: Figure 3.7 of the thesis, and services/kv/core/testdata/earlier-term.txt.
  // Forbidden by §3.6.2.
  {
    name: 'earlier-term-counted',
    mistake: 'an entry of an earlier term is committed by counting replicas',
    caughtBy: ['leader-completeness', 'durability', 'linearizability', 'state-machine-safety'],
    seedsMax: 1000,
    variation: { rules: { commitsByCounting: () => true } },
  },
  // An append that arrives late or twice replaces everything that the follower has from there on, without comparing. What the follower had
  // acknowledged behind it, and the leader may have committed by that, is gone.
  // Forbidden by §3.5 (Figure 3.1, AppendEntries, step 3: only a conflicting entry and what follows it are deleted).
  {
    name: 'committed-suffix-truncated',
    mistake: 'an append that arrives late truncates the entries after it',
    caughtBy: ['durability', 'assertion'],
    seedsMax: 20,
    variation: {
      rules: {
        firstNewEntry: (entries, _log, commitIndex) => {
          const first = entries.findIndex((entry) => entry.index > commitIndex);
          return first === -1 ? entries.length : first;
        },
      },
    },
  },
  // A leader answers a read from its state without asking whether it still leads. Cut off, it misses what the next leader commits.
  // Forbidden by §6.4 (ReadIndex, step 3: a round of heartbeats confirms the leadership).
  {
    name: 'stale-read',
    mistake: 'a leader answers reads without confirming that it still leads',
    caughtBy: ['linearizability'],
    seedsMax: 400,
    variation: { rules: { confirmsRead: () => true } },
  },
  // A leader answers reads by a lease: as long as no other leader can have been elected since a majority answered its heartbeats, going by
  // its own clock. With equal clocks that is right. A leader whose clock runs slow, or stands still, believes in its lease for too long.
  // Forbidden by §6.4.1: the lease assumes a bound on clock drift, and none is promised here.
  {
    name: 'lease-read',
    mistake: 'a leader answers reads by a lease that it measures with its own clock',
    caughtBy: ['linearizability'],
    seedsMax: 500,
    variation: { makeCore: (parts) => new LeaseReader(parts) },
  },
  // A snapshot replaces the whole log even where the log contains the snapshot's last entry and goes on behind it. What the follower had
  // acknowledged there is lost.
  // Forbidden by §5.3 (Figure 5.3, InstallSnapshot, step 6: entries that follow the snapshot's last entry are retained).
  {
    name: 'snapshot-over-newer-log',
    mistake: 'a snapshot replaces a log that contains it and is longer',
    caughtBy: ['durability', 'assertion'],
    seedsMax: 700,
    variation: { rules: { needsInstall: (snapshot, commitIndex) => snapshot.index > commitIndex } },
  },
  // Several voters are exchanged in one step, without a joint configuration. While some nodes know the old voters and others the new ones,
  // each set has a majority of its own.
  // Forbidden by §4.1 (Figure 4.2) and §4.3 (joint consensus).
  {
    name: 'disjoint-majorities',
    mistake: 'voters are exchanged at once, without a joint configuration',
    caughtBy: ['election-safety', 'leader-completeness', 'durability', 'log-matching', 'state-machine-safety'],
    seedsMax: 300,
    variation: {
      rules: {
        planChange: (current, change) => {
          const next = raftRules.planChange(current, change);
          return typeof next === 'string' || next.votersOutgoing.length === 0 ? next : leaveJoint(next);
        },
      },
    },
  },
  // A node that lost its disk starts empty under its old id. It does not know whom it voted for, nor what it acknowledged, and votes and
  // counts as if it never had.
  // Forbidden by §3.8 (state that must persist) and §4 (a server's id is unique: one that comes back empty is another server).
  {
    name: 'wiped-node-votes',
    mistake: 'a node that lost its disk comes back under its old id and votes again in the same term',
    caughtBy: ['election-safety', 'leader-completeness', 'durability', 'assertion'],
    seedsMax: 300,
    variation: { afterLoss: 'sameId' },
  },
  // A node acknowledges when the write was begun, not when fsync has returned. A crash takes back what it promised.
  // Forbidden by §3.8 and §10.2.1 (an entry is on stable storage before it is acknowledged).
  {
    name: 'acknowledged-before-fsync',
    mistake: 'entries are acknowledged before fsync has returned',
    caughtBy: ['durability'],
    seedsMax: 20,
    variation: { release: 'written' },
  },
  // The state machine ignores idempotency keys: a request that a client repeats because the answer was lost is applied again, over what
  // others have written in the meantime.
  // Forbidden by §6.3 (each command takes effect once, by the client's serial numbers).
  {
    name: 'retry-applied-twice',
    mistake: 'a request that is retried with its idempotency key is applied again',
    caughtBy: ['exactly-once'],
    seedsMax: 20,
    variation: { command: withoutKey },
  },
  // A node consents to a PreVote although it hears from a leader. A node that was cut off and comes back wins its pre-election, begins a
  // new term, and ends that of a leader that had done nothing wrong.
  // Forbidden by §9.6 with §4.2.3 (a node does not consent within the shortest election time-out of hearing from a leader).
  {
    name: 'disturbing-prevote',
    mistake: 'nodes that hear from a leader grant a PreVote',
    caughtBy: ['leader-stability'],
    seedsMax: 300,
    variation: {
      rules: { insideLease: (request, voter) => !request.pre && raftRules.insideLease(request, voter) },
    },
  },
];

function lastTerm({ entries, snapshot }: Restored): Term {
  return Math.max(entries.at(-1)?.term ?? 0, snapshot?.term ?? 0);
}

function withoutKey(data: Uint8Array): Uint8Array {
  const { idempotencyKey: _, ...command } = decodeCommand(data);
  return encodeCommand(command);
}
