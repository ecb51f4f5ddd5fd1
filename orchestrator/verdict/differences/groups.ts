/** Says which member a series or a log belongs to, and which members share their work. Pure. */

import { memberLabels } from '../../model/members.ts';
import { type FaultRecord, type RunRecord, struckMembers } from '../../model/record.ts';
import { shown } from '../../model/requests/names.ts';

/** The parts of a name that tell replicas apart: `db2`, `redis-replica`, `mongo_a`, `worker:1`. */
const REPLICA_WORD =
  /^([a-z]?|primary|master|main|leader|replica|slave|secondary|standby|follower|backup|exporter|east|west|blue|green|r[ow])s?$/;
/** `service-a` and `service-b` are no replicas. */
const LETTERED_SERVICE = /^(service|svc|app)[_-][a-z]\b/i;

/** Returns the name that replicas share, also if each is a service of its own. */
export function groupOf(name: string): string {
  const words = name.split(/[\s:_.\d-]+/).filter((word) => !REPLICA_WORD.test(word.toLowerCase()));
  return LETTERED_SERVICE.exec(name)?.[0] ?? (words.join('-') || 'replicas');
}

export class Groups {
  readonly #record: RunRecord;
  /** The label `member` of each member's series, by position. */
  readonly labels: readonly string[];
  /** What people call each member, by its label. */
  readonly #names: ReadonlyMap<string, string>;
  readonly #members: ReadonlyMap<string, readonly string[]>;
  readonly #byInstance: ReadonlyMap<string | undefined, number>;

  constructor(record: RunRecord) {
    const { members = [], nodes } = record;
    this.#record = record;
    const names = memberLabels(record);
    this.labels = members.map(({ name, log }, position) => (log?.includes('container-') ? names[position]! : name));
    this.#names = new Map(this.labels.map((label, position) => [label, names[position]!]));
    this.#members = Map.groupBy(this.labels, groupOf);
    this.#byInstance = new Map(nodes.flatMap(({ target, index }) => (target ? [[target.instance, index]] : [])));
  }

  /** Returns the member that a scraped series comes from, or else its job. */
  memberOf({ job = '', instance = '', node }: Readonly<Record<string, string>>): string {
    const position = this.#byInstance.get(instance) ?? Number(node);
    if (Number.isInteger(position)) return this.labels[position] ?? `node ${position}`;
    const candidates = [instance.replace(/:\d+$/, ''), job.replace(/.*\//, '').replace(`${this.#record.system}-`, '')];
    return shown(candidates.find((name) => this.#members.has(groupOf(name))) ?? job);
  }

  /** Returns the name of the only member of a group, or else that of the group. */
  nameOf(group: string): string {
    const names = (this.#members.get(group) ?? []).map((member) => this.nameOfMember(member));
    const [shared = group, ...others] = new Set(names.map(groupOf));
    return names.length === 1 ? names[0]! : others.length === 0 ? shared : group;
  }

  /** Returns what people call the member with this label. Anything else, such as a route, keeps its name. */
  nameOfMember(label: string): string {
    return this.#names.get(label) ?? label;
  }

  sizeOf(group: string): number {
    return this.#members.get(group)?.length ?? 1;
  }

  takesLoad(group: string): boolean {
    return this.#record.nodes.some(({ index }) => groupOf(this.labels[index] ?? 'node') === group);
  }

  /** The members that a fault struck, and the name of its target. */
  struckBy(fault: FaultRecord): string[] {
    const names = struckMembers(fault).map((position) => this.labels[position] ?? 'node');
    return [...names, fault.target.replace(/^service:/, '')];
  }

  isStruck(group: string, faults = this.#record.faults): boolean {
    return faults.some((fault) => this.struckBy(fault).some((name) => groupOf(name) === group));
  }

  /** Whether a member of the group has claimed a role, such as that of the leader. */
  hasRoles(group: string): boolean {
    return this.#statesOf(group).some((states) => states.some(({ role }) => role !== undefined));
  }

  /** Whether no member of the group ran in the end. Other findings are about that. */
  hasEnded(group: string): boolean {
    const all = this.#statesOf(group);
    return all.length > 0 && all.every((states) => states.at(-1)?.state === 'stopped');
  }

  /** The times at which the member was seen stopped. */
  stopsOf(member: string): number[] {
    const { members = [], exits = [] } = this.#record;
    const own = members.filter(({ name }, position) => [name, this.labels[position]].includes(member));
    const seen = own.flatMap(({ states }) => states.filter(({ state }) => state === 'stopped'));
    return [...seen, ...exits.filter(({ name }) => name === member)].map(({ at }) => at);
  }

  #statesOf(group: string) {
    const { members = [] } = this.#record;
    return members.filter((_, position) => groupOf(this.labels[position]!) === group).map(({ states }) => states);
  }
}
