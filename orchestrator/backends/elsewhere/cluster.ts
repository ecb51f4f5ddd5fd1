/** Nodes that Gameday did not start. It sends them load and scrapes them; only the manifest's hooks can stop, pause and start them. */

import type { ElsewhereTarget, NodeFaultSet, NodePlace, SystemManifest } from '../../../kit/system.ts';
import { within } from '../../../kit/within.ts';
import type { Hook } from '../../model/fault_kinds.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';
import { stopTimeoutMs } from '../../model/stop_timeout.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';
import { untilOutOfService } from '../../run/cluster/out_of_service.ts';
import { waitUntilReady } from '../../run/cluster/readiness.ts';
import type { Cluster, ClusterNode, ClusterOptions, NodeState } from '../../run/cluster/types.ts';
import { manifestOfServers } from '../processes/node.ts';

/** A hook may reach the node by ssh or an orchestrator's API, and has to come back. */
const HOOK_MS = 30_000;
/** Once for the hook that strikes and once for the one that heals: with the end of the children they have to fit into seven seconds. */
const HOOK_INTERRUPTED_MS = 1500;
const ADVICE = ': start them, or correct their addresses (--targets, or `elsewhere.targets` in the manifest)';

/** The nodes of `SystemManifest.elsewhere`, once all are ready. */
export async function connectElsewhere(
  options: Pick<ClusterOptions, 'manifest' | 'readyTimeoutMs' | 'signal' | 'onReady' | 'logDirectory'>,
): Promise<Cluster> {
  const { manifest, signal, logDirectory } = options;
  const { targets, backing = [], up, down } = manifest.elsewhere ?? { targets: [] };
  const nodes = targets.map((target, index) => new ElsewhereNode({ manifest, index, target, signal }));
  const servers = backing.map((target, place) => {
    const service = manifest.backing;
    const index = nodes.length + place;
    return new ElsewhereNode({
      manifest: manifestOfServers(manifest, service!),
      index,
      target,
      signal,
      service: service!.name,
    });
  });
  const stop = async () => down?.(logDirectory);
  try {
    await up?.(signal);
    await waitUntilReady([...servers, ...nodes], options, ADVICE);
  } catch (error) {
    await stop();
    throw error;
  }
  return { nodes, all: [...nodes, ...servers], stop };
}

interface ElsewhereNodeOptions {
  readonly manifest: SystemManifest;
  /** Position in the cluster. */
  readonly index: number;
  readonly target: ElsewhereTarget;
  /** Aborted when the run is interrupted. */
  readonly signal: AbortSignal;
  /** The name of the backing service whose server it is. */
  readonly service?: string;
}

class ElsewhereNode implements ClusterNode {
  readonly index: number;
  readonly service: string | undefined;
  readonly name: string;
  readonly url: string;
  readonly place: NodePlace;
  readonly #manifest: SystemManifest;
  readonly #client: NodeClient;
  readonly #signal: AbortSignal;
  #state: NodeState = 'running';

  constructor({ manifest, index, target, signal, service }: ElsewhereNodeOptions) {
    const { url: text, ports: others = {} } = typeof target === 'string' ? { url: target } : target;
    const url = new URL(text);
    const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
    const own = service === undefined ? index : index - (manifest.elsewhere?.targets.length ?? 0);
    this.index = index;
    this.service = service;
    this.name = `${service ?? 'node'} ${own}`;
    this.url = baseUrl(text);
    const ports = { ...others, [manifest.ports[0]!.name]: port };
    this.place = { index: own, host: url.hostname, ports, dataDirectory: '' };
    this.#manifest = manifest;
    this.#signal = signal;
    this.#client = new NodeClient(manifest, this.url);
  }

  /** What the hooks made of it; whether it really runs is for `isReady` to say. */
  get state(): NodeState {
    return this.#state;
  }

  start(): Promise<void> {
    return this.#bringBack('start');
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

  resume(): Promise<void> {
    return this.#bringBack('resume');
  }

  /** Throws, with the node running, when it was back before: what watches over it may have started it at once, and the fault was shorter than it should be. */
  async #bringBack(hook: 'start' | 'resume'): Promise<void> {
    const wasBack = !this.#signal.aborted && this.#state !== 'running' && (await this.#client.isReady());
    await this.#hook(hook, 'running');
    if (wasBack)
      throw new Error(
        `node ${this.index} (${this.url}) was back before, by something other than Gameday: let \`heal_after\` be shorter`,
      );
  }

  async disconnect(): Promise<void> {
    await this.#hook('disconnect', 'running');
  }

  async connect(): Promise<void> {
    await this.#hook('connect', 'running');
  }

  logTail(): string {
    return '';
  }

  readiness(): Promise<true | string> {
    return this.#client.readiness();
  }

  /** A hook may resolve and do nothing. */
  outOfService(signal: AbortSignal): Promise<void> {
    const node = { name: `${this.name} (${this.url})`, readiness: () => this.readiness() };
    return untilOutOfService(node, `the hook of the manifest reported it as ${this.#state}`, signal);
  }

  async isReady(): Promise<boolean> {
    return this.#state === 'running' && (await this.#client.isReady());
  }

  serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.#client.serves(timeoutMs, signal);
  }

  async hasRole(role: string): Promise<boolean> {
    // A backing service that is not known here has no server to be found.
    const isKnown = this.#manifest.roles?.[role] !== undefined;
    return isKnown && this.#state === 'running' && (await this.#client.hasRole(role));
  }

  operate(name: string): Promise<void> {
    const urls = (this.#manifest.elsewhere?.targets ?? []).map((target) => baseUrl(urlOf(target)));
    return this.#client.operate(name, urls);
  }

  upgrade(): never {
    throw this.#notOurs('upgraded');
  }

  async endsWithin(): Promise<never> {
    throw this.#notOurs('watched until it ends');
  }

  async rejoin(): Promise<never> {
    throw this.#notOurs('replaced');
  }

  async applyFaults(): Promise<NodeFaultSet> {
    throw this.#notOurs('told to misbehave');
  }

  async #hook(name: Hook, state: NodeState): Promise<unknown> {
    const { elsewhere } = this.#manifest;
    if (elsewhere?.[name] === undefined)
      throw new Error(`the manifest of ${this.#manifest.name} has no \`elsewhere.${name}\``);
    const work = () => elsewhere[name]!(this.index);
    const limitMs = HOOK_MS + (name === 'stop' ? stopTimeoutMs(this.#manifest) : 0);
    const result = await this.#limited(`elsewhere.${name}(${this.index})`, limitMs, work);
    this.#state = state;
    return result;
  }

  /** A run that was interrupted has seconds left, of which a hook that hangs may not take all; one that is about to come back is waited for. */
  async #limited(what: string, limitMs: number, work: () => Promise<unknown>): Promise<unknown> {
    const given = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    const hurry = (): void => {
      const late = new Error(`${what} has not finished ${HOOK_INTERRUPTED_MS / 1000} s after the run was interrupted`);
      timer = setTimeout(() => given.abort(late), HOOK_INTERRUPTED_MS);
    };
    if (this.#signal.aborted) hurry();
    else this.#signal.addEventListener('abort', hurry, { once: true });
    try {
      return await within(limitMs, what, work, given.signal);
    } finally {
      clearTimeout(timer);
      this.#signal.removeEventListener('abort', hurry);
    }
  }

  #notOurs(what: string): Error {
    return new Error(`node ${this.index} (${this.url}) was not started by Gameday and cannot be ${what}`);
  }
}
