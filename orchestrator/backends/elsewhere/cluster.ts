/** Nodes that Gameday did not start. It sends them load and scrapes them; only the manifest's hooks can stop, pause and start them. */

import type { ClusterPlan, ElsewhereTarget, NodeFaultSet, NodePlace, SystemManifest } from '../../../api/system.ts';
import { within } from '../../../basics/within.ts';
import type { Bridge } from '../../members/bridge/bridge.ts';
import { untilWritable } from '../../members/bridge/first_write.ts';
import { NodeClient } from '../../members/node_client.ts';
import { untilOutOfService } from '../../members/out_of_service.ts';
import { waitUntilReady } from '../../members/readiness.ts';
import type { Cluster, ClusterNode, ClusterOptions, NodeState } from '../../members/types.ts';
import type { Hook } from '../../model/fault_kinds.ts';
import { manifestOfServers } from '../../model/groups.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';
import { stopTimeoutMs } from '../../model/stop_timeout.ts';
import type { Ending } from '../../programs/process/process_tree.ts';

/** The timeout of a hook, which may have to reach its node by ssh or through an API. */
const HOOK_MS = 30_000;
/** The timeout of a hook after an interruption. One injection, one heal and the end of all children must fit into seven seconds. */
const HOOK_INTERRUPTED_MS = 1500;
const ADVICE = ': start them, or correct their addresses (--targets, or `elsewhere.targets` in the manifest)';

/** Connects to the nodes of `SystemManifest.elsewhere`, and resolves when all are ready. */
export async function connectElsewhere(
  options: Pick<ClusterOptions, 'manifest' | 'readyTimeoutMs' | 'signal' | 'onReady' | 'logDirectory'>,
  startBridge?: (nodes: ClusterPlan['nodes']) => Promise<Bridge | undefined>,
): Promise<Cluster> {
  const { manifest, signal, logDirectory } = options;
  const { targets, backing = [], up, down } = manifest.elsewhere ?? { targets: [] };
  const bridge = await startBridge?.(targets.map((target, index) => placeOf(target, index, manifest)));
  const nodes = targets.map(
    (target, index) => new ElsewhereNode({ manifest, index, target, signal, bridgeUrl: bridge?.urlOf(index) }),
  );
  const servers = backing.map((target, place) => {
    const service = manifest.backing;
    const index = nodes.length + place;
    return new ElsewhereNode({
      manifest: manifestOfServers(manifest),
      index,
      target,
      signal,
      service: service!.name,
    });
  });
  const stop = async () => {
    await bridge?.stop();
    await down?.(logDirectory);
  };
  try {
    await up?.(signal);
    await waitUntilReady([...servers, ...nodes], bridge?.guard(options) ?? options, ADVICE);
    await untilWritable(bridge, nodes, options);
  } catch (error) {
    await stop();
    throw error;
  }
  return { nodes, all: [...nodes, ...servers], bridge, stop };
}

export function placeOf(target: ElsewhereTarget, index: number, manifest: SystemManifest): NodePlace {
  const { url: text, ports: others = {} } = typeof target === 'string' ? { url: target } : target;
  const url = new URL(text);
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const ports = { ...others, [manifest.ports[0]!.name]: port };
  // `--targets` leaves a manifest only the group that takes load.
  const [group] = Object.keys(manifest.groups ?? {});
  return { index, ...(group !== undefined && { group, id: index }), host: url.hostname, ports, dataDirectory: '' };
}

interface ElsewhereNodeOptions {
  readonly manifest: SystemManifest;
  /** Position in the cluster. */
  readonly index: number;
  readonly target: ElsewhereTarget;
  /** Aborted when the run is interrupted. */
  readonly signal: AbortSignal;
  /** The name of the backing service, if this is one of its servers. */
  readonly service?: string;
  readonly bridgeUrl?: string | undefined;
}

class ElsewhereNode implements ClusterNode {
  readonly index: number;
  readonly service: string | undefined;
  readonly name: string;
  readonly url: string;
  readonly bridgeUrl: string | undefined;
  readonly place: NodePlace;
  readonly #manifest: SystemManifest;
  readonly #client: NodeClient;
  readonly #signal: AbortSignal;
  #state: NodeState = 'running';

  constructor({ manifest, index, target, signal, service, bridgeUrl }: ElsewhereNodeOptions) {
    const own = service === undefined ? index : index - (manifest.elsewhere?.targets.length ?? 0);
    this.index = index;
    this.service = service;
    this.name = `${service ?? 'node'} ${own}`;
    this.url = baseUrl(urlOf(target));
    this.bridgeUrl = bridgeUrl;
    this.place = placeOf(target, own, manifest);
    this.#manifest = manifest;
    this.#signal = signal;
    this.#client = new NodeClient(manifest, this.url, bridgeUrl);
  }

  /** The state after the last hook. Only `isReady` asks the node itself. */
  get state(): NodeState {
    return this.#state;
  }

  start(): Promise<void> {
    return this.#restore('start');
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
    return this.#restore('resume');
  }

  /** Starts or resumes the node. Then throws if it was ready before: a supervisor has restarted it, so the fault was too short. */
  async #restore(hook: 'start' | 'resume'): Promise<void> {
    const wasBack = !this.#signal.aborted && this.#state !== 'running' && (await this.#client.isReady());
    await this.#hook(hook, 'running');
    if (wasBack)
      throw new Error(
        `node ${this.index} (${this.url}) was back before, by something other than Gameday: let \`heal_after\` be shorter`,
      );
  }

  async disconnect(): Promise<void> {
    await this.#hook('disconnect');
  }

  async connect(): Promise<void> {
    await this.#hook('connect');
  }

  logTail(): string {
    return '';
  }

  readiness(): Promise<true | string> {
    return this.#client.readiness();
  }

  /** Waits until the node stops answering, since a hook may resolve without any effect. */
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
    // The manifest of a backing server has no roles.
    const isKnown = this.#manifest.roles?.[role] !== undefined;
    return isKnown && this.#state === 'running' && (await this.#client.hasRole(role));
  }

  operate(name: string): Promise<void> {
    const urls = (this.#manifest.elsewhere?.targets ?? []).map((target) => baseUrl(urlOf(target)));
    return this.#client.operate(name, urls);
  }

  async applyFaults(): Promise<NodeFaultSet> {
    throw new Error(`node ${this.index} (${this.url}) was not started by Gameday and cannot be told to misbehave`);
  }

  /** @param state the node's state afterwards, if the hook changes it */
  async #hook(name: Hook, state?: NodeState): Promise<unknown> {
    const { elsewhere } = this.#manifest;
    if (elsewhere?.[name] === undefined)
      throw new Error(`the manifest of ${this.#manifest.name} has no \`elsewhere.${name}\``);
    const work = () => elsewhere[name]!(this.index);
    const limitMs = HOOK_MS + (name === 'stop' ? stopTimeoutMs(this.#manifest) : 0);
    const result = await this.#withTimeout(`elsewhere.${name}(${this.index})`, limitMs, work);
    this.#state = state ?? this.#state;
    return result;
  }

  /** Runs a hook within `limitMs`. After an interruption the hook has only `HOOK_INTERRUPTED_MS` more. */
  async #withTimeout(what: string, limitMs: number, work: () => Promise<unknown>): Promise<unknown> {
    const aborter = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    const shortenTimeout = (): void => {
      const late = new Error(`${what} has not finished ${HOOK_INTERRUPTED_MS / 1000} s after the run was interrupted`);
      timer = setTimeout(() => aborter.abort(late), HOOK_INTERRUPTED_MS);
    };
    if (this.#signal.aborted) shortenTimeout();
    else this.#signal.addEventListener('abort', shortenTimeout, { once: true });
    try {
      return await within(limitMs, what, work, aborter.signal);
    } finally {
      clearTimeout(timer);
      this.#signal.removeEventListener('abort', shortenTimeout);
    }
  }
}
