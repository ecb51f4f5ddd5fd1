/** The injections of a run: which follows which, whom each has struck, and the record of each. */
import type { ClusterNode } from '../members/types.ts';
import { waitsForCall } from '../model/crash_points.ts';
import { lostBy } from '../model/permanent_faults.ts';
import { type FaultRecord, initialFaultRecords, injectionName, struckMembers } from '../model/record.ts';
import type { FaultPlan } from '../model/scenario.ts';
import type { Struck } from './holds.ts';
import { isRunning } from './target.ts';

/** One planned injection. `name` is the key of its record. */
export interface Injection {
  readonly name: string;
  readonly plan: FaultPlan;
  /** Its position among the injections of its fault. */
  readonly round: number;
  /** Resolves when it is armed, and waits for a call. */
  readonly armed: PromiseWithResolvers<void>;
  /** Resolves with the time from which it was in force, or with undefined if it never was. */
  readonly inForce: PromiseWithResolvers<number | undefined>;
  /** Resolves when the system has recovered from it, and from the rest of its round. */
  readonly over: PromiseWithResolvers<void>;
  /** For a step of a roll: its nodes, and whom to tell when they have been started again. */
  readonly step?: { readonly nodes: readonly ClusterNode[]; onStarted(): void };
}

export interface InjectionsOptions {
  readonly plans: readonly FaultPlan[];
  /** The records of a resumed run. Injections that have happened or failed are not repeated. */
  readonly earlier?: readonly FaultRecord[];
  readonly nodes: readonly ClusterNode[];
  /** Called whenever an outcome changes. */
  readonly onChange: (outcome: FaultRecord) => void;
}

export class Injections {
  readonly #options: InjectionsOptions;
  readonly #outcomes = new Map<string, FaultRecord>();
  /** The nodes that each injection was aimed at. */
  readonly #targets = new Map<string, readonly ClusterNode[]>();
  /** The injections, by the name of their fault. */
  readonly #byFault = new Map<string, readonly Injection[]>();

  constructor(options: InjectionsOptions) {
    this.#options = options;
    for (const record of options.earlier ?? options.plans.flatMap(initialFaultRecords))
      this.#outcomes.set(injectionName(record), record);
    for (const plan of options.plans) {
      const names = initialFaultRecords(plan).map(injectionName);
      this.#byFault.set(
        plan.name,
        names.map((name, round) => ({
          name,
          plan,
          round,
          armed: Promise.withResolvers(),
          inForce: Promise.withResolvers(),
          over: Promise.withResolvers(),
        })),
      );
    }
    for (const { name, inForce } of [...this.#byFault.values()].flat()) {
      const { injectedAt, error, groups, ...record } = this.outcome(name);
      if (injectedAt === undefined || error !== undefined) continue;
      inForce.resolve(injectedAt);
      this.setTargets(
        name,
        options.nodes.filter(({ index }) => struckMembers(record).includes(index)),
      );
    }
  }

  get outcomes(): readonly FaultRecord[] {
    return [...this.#outcomes.values()];
  }

  outcome(name: string): FaultRecord {
    return this.#outcomes.get(name)!;
  }

  /** Returns the injections of the fault with this name. */
  of(fault: string): readonly Injection[] {
    return this.#byFault.get(fault)!;
  }

  /** Returns the injection that this one follows. */
  before({ plan: { after }, round }: Injection): Injection | undefined {
    return after && this.of(after.fault)[after.isEachTime ? round : 0];
  }

  /** Returns the injections whose start counts from this one. */
  followers({ plan, round }: Injection): Injection[] {
    return this.#options.plans
      .filter(({ after }) => after?.fault === plan.name)
      .map(({ name, after }) => this.of(name)[after!.isEachTime ? round : 0]!);
  }

  targets(name: string | undefined): readonly ClusterNode[] {
    return (name === undefined ? undefined : this.#targets.get(name)) ?? [];
  }

  setTargets(name: string, nodes: readonly ClusterNode[]): void {
    this.#targets.set(name, nodes);
  }

  /** Returns the nodes that `same` means: that of the event, or else those of the injection before. */
  subjects(injection: Injection): readonly ClusterNode[] {
    const { event } = this.outcome(injection.name);
    if (event === undefined) return this.targets(this.before(injection)?.name);
    return this.#options.nodes.filter(({ index }) => index === event.node);
  }

  /** Whether the injection has waited for a call in vain. */
  hasMissed({ name, plan }: Injection): boolean {
    return waitsForCall(plan) && this.outcome(name).noEffect !== undefined;
  }

  /** Returns the members that should run. */
  expected(): ClusterNode[] {
    return this.#options.nodes.filter(({ hasFinished, isOutside }) => !hasFinished && !isOutside);
  }

  /** Returns the targets of an injection, and the nodes that the others have taken out. */
  struck(own: string): Struck {
    const targets = (name: string) => this.targets(name).map(({ index }) => index);
    const takenOut = (isHealed: boolean) =>
      [...this.#outcomes].flatMap(([name, { kind, groups, isPermanent, injectedAt, healedAt, recoveredAt, error }]) => {
        const isUnderWay = injectedAt !== undefined && !isPermanent && (recoveredAt ?? error) === undefined;
        const isWanted = name !== own && isUnderWay && isHealed === (healedAt !== undefined);
        return isWanted ? lostBy(kind, targets(name), groups) : [];
      });
    return { own: targets(own), down: takenOut(false), returning: takenOut(true) };
  }

  /**
   * Finds a node that does not run, although no fault explains that. A node that runs but is not ready does not count, since any
   * fault can cause that.
   */
  downByItself(): ClusterNode | undefined {
    const underWay = [...this.#outcomes].filter(
      ([, { isPermanent, recoveredAt }]) => isPermanent || recoveredAt === undefined,
    );
    const struck = new Set(underWay.flatMap(([name]) => this.targets(name)));
    return this.expected().find((node) => !isRunning(node) && !struck.has(node));
  }

  fail(name: string, error: string): undefined {
    this.update(name, { error });
  }

  /** Changes a record, and leaves it to the next update to report that. Writing a record would delay a fault on an event. */
  remember(name: string, change: Partial<FaultRecord>): void {
    this.#outcomes.set(name, { ...this.outcome(name), ...change });
  }

  /** @param planned the record to begin with, if the injection has none yet */
  update(name: string, change: Partial<FaultRecord>, planned?: FaultRecord): FaultRecord {
    const outcome = { ...(this.#outcomes.get(name) ?? planned!), ...change };
    this.#outcomes.set(name, outcome);
    this.#options.onChange(outcome);
    return outcome;
  }
}
