/** Nodes that Gameday did not start. It sends them load and scrapes them; only the manifest's hooks can stop, pause and start them. */

import type { SystemManifest } from '../../../api/system.ts';
import { type Identity, identitiesOf } from '../../members/addresses.ts';
import { connectCluster } from '../../members/cluster.ts';
import type { Address, Member } from '../../members/member.ts';
import type { Cluster, ClusterOptions, NodeState } from '../../members/types.ts';
import type { Hook } from '../../model/fault_kinds.ts';
import { stopTimeoutMs } from '../../model/stop_timeout.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import { callHook } from './hook.ts';
import { hookNetwork } from './network.ts';

const ADVICE = ': start them, or correct their addresses (--targets, or `elsewhere.targets` in the manifest)';

/** Connects to the nodes of `SystemManifest.elsewhere`, and resolves when all are ready. */
export async function connectElsewhere(options: ClusterOptions): Promise<Cluster> {
  const { manifest, signal, logDirectory } = options;
  const { up, down, ...addresses } = manifest.elsewhere!;
  const members = identitiesOf(manifest, addresses).map((each, index) => new HookedMember(each, index, options));
  let hasBegun = false;
  const cluster = await connectCluster(members, options, {
    advice: ADVICE,
    begin: () => {
      hasBegun = true;
      return up?.(signal);
    },
    stop: () => (hasBegun ? down?.(logDirectory) : undefined),
  });
  return { ...cluster, network: hookNetwork(manifest.elsewhere!, members.length) };
}

class HookedMember implements Member {
  readonly name: string;
  readonly group: string;
  readonly address: Address;
  /** The state after the last hook. */
  state: NodeState = 'running';
  readonly #position: number;
  readonly #manifest: SystemManifest;
  readonly #signal: AbortSignal;

  constructor({ name, group, address }: Identity, position: number, { manifest, signal }: ClusterOptions) {
    this.name = name;
    this.group = group;
    this.address = address;
    this.#position = position;
    this.#manifest = manifest;
    this.#signal = signal;
  }

  async start(): Promise<void> {
    await this.#hook('start', 'running');
  }

  async kill(): Promise<void> {
    await this.#hook('kill', 'stopped');
  }

  async terminate(): Promise<Ending> {
    return (await this.#hook('stop', 'stopped')) === 'killed' ? 'killed' : 'in order';
  }

  async pause(): Promise<void> {
    await this.#hook('pause', 'paused');
  }

  async resume(): Promise<void> {
    await this.#hook('resume', 'running');
  }

  /** A hook may resolve without any effect. */
  async verifyDown(): Promise<string> {
    return `the manifest's hook reported it as ${this.state}`;
  }

  /** @param state the node's state afterwards */
  async #hook(name: Hook, state: NodeState): Promise<unknown> {
    const { elsewhere } = this.#manifest;
    if (elsewhere?.[name] === undefined)
      throw new Error(`the manifest of ${this.#manifest.name} has no \`elsewhere.${name}\``);
    const work = () => elsewhere[name]!(this.#position);
    const extraMs = name === 'stop' ? stopTimeoutMs(this.#manifest) : 0;
    const result = await callHook(`elsewhere.${name}(${this.#position})`, work, this.#signal, extraMs);
    this.state = state;
    return result;
  }
}
