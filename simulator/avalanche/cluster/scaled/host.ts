/** The interfaces through which the parts of a scaled process use each other and the other processes. */
import type { Prng } from '../../../../kit/prng.ts';
import type { Attacks } from '../../../../services/avalanche/core/byzantine/misbehave.ts';
import type { Conflicts } from '../../../../services/avalanche/core/conflicts.ts';
import type { Ballot, Height, Id, NodeIndex, Transaction } from '../../../../services/avalanche/core/types.ts';
import type { Batches } from '../../../../services/avalanche/host/batches.ts';
import type { Machines } from '../../../cluster/machines.ts';
import type { Micros } from '../../../types.ts';
import type { Costs } from '../costs.ts';
import type { Network } from '../network.ts';
import type { Requests } from '../requests.ts';
import type { ProcessElectorate } from './electorate.ts';
import type { Decision, Ledger, SharedVertex } from './ledger.ts';
import type { Poll, Visit } from './messages.ts';

/** All processes and their shared state. `ScaledNetwork` implements it. */
export interface Peers {
  readonly shared: Network;
  readonly ledger: Ledger;
  readonly electorate: ProcessElectorate;
  readonly random: Prng;
  readonly processes: readonly Host[];
}

/** A process as its parts see it. `ScaledProcess` implements it. */
export interface Host {
  readonly network: Peers;
  readonly machines: Machines;
  readonly index: number;
  readonly nodes: readonly NodeIndex[];
  readonly costs: Costs;
  readonly requests: Requests;
  readonly conflicts: Conflicts;
  readonly batches: Batches<Transaction>;
  readonly attacks: Attacks;
  readonly liars: number;
  readonly tick: number;
  readonly height: Height;
  readonly last: Id;
  readonly view: number;
  readonly isBusy: boolean;
  readonly pauseMs: number;
  readonly vertices: {
    readonly known: SharedVertex[];
    readonly transactions: number;
    miss(vertex: SharedVertex): void;
    heardOf(peer: number): void;
  };
  readonly polls: {
    first(vertex: SharedVertex): Poll;
    watch(vertex: SharedVertex): void;
    answer(poll: Poll): void;
    count(poll: Poll, from: number, roundTripsUs: Micros): void;
  };
  readonly relays: {
    spread(vertex: SharedVertex, poll: Poll): void;
    vote(visit: Visit): void;
  };
  readonly checkpoints: {
    yieldTo(transactions: number): void;
    hurry(): void;
    admit(ballots: readonly Ballot[]): void;
  };
  keepPreferences(): void;
  apply(decision: Decision): void;
}
