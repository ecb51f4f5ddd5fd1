/**
 * Starts and watches the bridge: the process that serves a manifest's `connect` over HTTP. It belongs to the cluster but to no
 * node, so no fault strikes it.
 */

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan } from '../../../api/system.ts';
import { programCommand } from '../../../basics/program_command.ts';
import { fileOfConnect } from '../../inputs/manifest/connected.ts';
import {
  BRIDGE,
  type BridgeOrder,
  type BridgeState,
  bridgeUrlOf,
  CONNECTIONS_VARIABLE,
  type Strain,
} from '../../model/bridge.ts';
import { givenNodes } from '../../model/containers.ts';
import { GamedayError } from '../../model/error.ts';
import { TRIAL_FLAGS } from '../../model/trial.ts';
import { askBridge } from '../../programs/bridge_api.ts';
import { AdoptedProcess, type NodeProcess } from '../../programs/process/adopted.ts';
import { Child } from '../../programs/process/child.ts';
import { type ExitStatus, exitText } from '../../programs/process/exit_status.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import type { ClusterOptions } from '../options.ts';

const ADDRESS_FILE = 'bridge-url';
const CONNECTIONS = 64;
const CONNECTIONS_MAX = 10_000;
const START_MS = 60_000;
const START_POLL_MS = 20;
const WATCH_MS = 250;
/** Without `observe`, a look only shows whether the bridge still works. */
const UNOBSERVED_MS = 1000;
const ANSWER_MS = 1000;
/** After a miss, a request waits this long: a bridge that is only slow would miss every short one. */
const SLOW_ANSWER_MS = 5000;
/** The bridge counts as failed after it has missed all requests for this long. */
const SILENT_MS_MAX = 28_000;
/**
 * If this process's own event loop was busier than this during a request, as with the checkers, a missed answer may be its own
 * fault.
 */
const OWN_BUSY_SHARE = 0.9;
const STRAIN_MS = 10_000;
const LOG_LINES = 20;

/** The fields of `ClusterOptions` that the bridge needs. */
type BridgePlace = Pick<ClusterOptions, 'manifest' | 'registry' | 'home' | 'dataDirectory' | 'logDirectory'>;

export class Bridge {
  readonly url: string;
  readonly #process: NodeProcess;
  readonly #logFile: string;
  /** Aborted with a `GamedayError` when the bridge has failed. */
  readonly #failure = new AbortController();
  #isWatched = true;
  #statePath = '/state';
  #roles: BridgeState['roles'] = [];
  #serverRoles: BridgeState['serverRoles'];
  #shards: BridgeState['shards'];

  private constructor(url: string, process: NodeProcess, logFile: string) {
    this.url = url;
    this.#process = process;
    this.#logFile = logFile;
    void this.#watch();
  }

  /** Resolves when the bridge listens, or with undefined if the manifest has no `connect`. Throws BRIDGE_FAILED. */
  static async start(
    options: BridgePlace & Pick<ClusterOptions, 'signal' | 'bridgeHistoryFile'>,
    plan: ClusterPlan,
  ): Promise<Bridge | undefined> {
    const { manifest, registry, home, dataDirectory, logDirectory, signal } = options;
    const manifestFile = fileOfConnect(manifest);
    if (manifestFile === undefined) return undefined;
    const addressFile = join(dataDirectory, ADDRESS_FILE);
    const order: BridgeOrder = {
      manifestFile,
      plan,
      addressFile,
      reach: manifest.elsewhere ? 'anywhere' : givenNodes(manifest) ? 'other hosts' : 'cluster',
      connections: readConnectionLimit(process.env),
      historyFile: options.bridgeHistoryFile,
    };
    for (const folder of [dataDirectory, logDirectory]) mkdirSync(folder, { recursive: true });
    rmSync(addressFile, { force: true });
    const logFile = logFileIn(logDirectory);
    const program = programCommand(join(import.meta.dirname, 'program/main.ts'), {});
    // An operation may run one of the manifest's `programs`.
    const PATH = [...(plan.programFolders ?? []), process.env.PATH].join(delimiter);
    const environment = { ...program.environment, PATH };
    const place = { workingDirectory: home, logFile, environment, input: JSON.stringify(order) };
    const words = [...(order.historyFile === undefined ? [] : TRIAL_FLAGS), ...program.arguments];
    const child = await Child.start({ name: BRIDGE, ...program, arguments: words, ...place }, registry);
    const deadline = performance.now() + START_MS;
    while (!existsSync(addressFile)) {
      if (child.status !== undefined || signal.aborted || performance.now() > deadline) {
        const how = child.status === undefined ? `did not start within ${START_MS / 1000} s` : exitText(child.status);
        await child.stop(0);
        signal.throwIfAborted();
        const cause = causeIn(child.logTail(LOG_LINES));
        throw failure(`${how} while it loaded the manifest${cause === undefined ? '' : `: ${cause}`}`, logFile);
      }
      await delay(START_POLL_MS);
    }
    return new Bridge(readFileSync(addressFile, 'utf8'), child, logFile);
  }

  /**
   * Takes over the bridge that an earlier command started; undefined if the manifest has no `connect`.
   * @throws BRIDGE_FAILED
   */
  static adopt({ manifest, registry, dataDirectory, logDirectory }: BridgePlace): Bridge | undefined {
    if (manifest.connect === undefined) return undefined;
    const entry = registry.processes.find(({ name }) => name === BRIDGE);
    const logFile = logFileIn(logDirectory);
    if (entry === undefined) throw failure('is not running', logFile, 'stop the cluster, and start it again');
    return new Bridge(readFileSync(join(dataDirectory, ADDRESS_FILE), 'utf8'), new AdoptedProcess(entry), logFile);
  }

  urlOf(index: number): string {
    return bridgeUrlOf(this.url, index);
  }

  /** Tells the bridge whether the node at that position is no member of the cluster. */
  async setOutside(index: number, isOutside: boolean): Promise<void> {
    await askBridge(`${this.urlOf(index)}/outside`, { method: 'POST', body: String(isOutside), timeoutMs: STRAIN_MS });
  }

  /** Makes the bridge poll the nodes' roles and note its own strain from now on. Short stalls matter only for latencies. */
  async observe(judgesLatency = false): Promise<void> {
    this.#statePath = judgesLatency ? '/state?watch=fine' : '/state?watch';
    await this.verify();
  }

  /** The role that each node stated last. Empty before `observe`, and while the bridge does not answer. */
  get roles(): BridgeState['roles'] {
    return this.#roles;
  }

  /** The role that the member at a position stated last, be it a node or a server. */
  roleAt(position: number): string | null | undefined {
    return position < this.#roles.length ? this.#roles[position] : this.#serverRoles?.[position];
  }

  /** In a system with shards: what each node's `shards()` returned last. */
  get shards(): BridgeState['shards'] {
    return this.#shards;
  }

  /** Returns the options with a signal that also aborts when the bridge fails. */
  guard<Options extends { readonly signal: AbortSignal }>(options: Options): Options {
    return { ...options, signal: AbortSignal.any([options.signal, this.#failure.signal]) };
  }

  /** @throws BRIDGE_FAILED if the bridge has ended or is blocked, MANIFEST_ANSWER for a mistake in `connect` */
  assertWorking(): void {
    const { status } = this.#process;
    if (status !== undefined) this.#ended(status);
    this.#failure.signal.throwIfAborted();
  }

  /** Like `assertWorking`, but it asks the bridge now. */
  async verify(): Promise<void> {
    await this.#look();
    this.assertWorking();
  }

  async strain(): Promise<Strain> {
    await this.verify();
    return JSON.parse(await askBridge(`${this.url}/strain`, { timeoutMs: STRAIN_MS })) as Strain;
  }

  /** Lets the bridge keep running after the orchestrator ends. */
  release(): void {
    this.#isWatched = false;
    this.#process.release();
  }

  /** Kills the bridge at once: it has nothing to save, and a driver may ignore signals. */
  async stop(): Promise<void> {
    this.#isWatched = false;
    await this.#process.stop(0);
  }

  async #watch(): Promise<void> {
    while (this.#isWatched && !this.#failure.signal.aborted) {
      await this.#look();
      await delay(this.#statePath === '/state' ? UNOBSERVED_MS : WATCH_MS, undefined, { ref: false });
    }
  }

  /** Asks for the bridge's state until it answers or has failed. */
  async #look(): Promise<void> {
    for (let silentMs = 0; this.#isWatched && !this.#failure.signal.aborted;) {
      const before = performance.eventLoopUtilization();
      const timeoutMs = silentMs === 0 ? ANSWER_MS : SLOW_ANSWER_MS;
      const answer = await askBridge(this.url + this.#statePath, { timeoutMs }).catch(() => undefined);
      if (answer !== undefined) return this.#note(JSON.parse(answer) as BridgeState);
      const { utilization, active, idle } = performance.eventLoopUtilization(before);
      if (utilization < OWN_BUSY_SHARE) {
        silentMs += active + idle + WATCH_MS;
        this.#roles = [];
        this.#serverRoles = undefined;
      }
      await delay(WATCH_MS);
      const { status } = this.#process;
      if (status !== undefined) this.#ended(status);
      else if (silentMs >= SILENT_MS_MAX)
        this.#fail(
          'no longer answers',
          'either a driver call is blocking the event loop, or the machine is overloaded',
        );
    }
  }

  #note({ roles, serverRoles, shards, mistake }: BridgeState): void {
    this.#serverRoles = serverRoles;
    this.#shards = shards;
    this.#roles = roles;
    if (mistake !== undefined) this.#failure.abort(new GamedayError('MANIFEST_ANSWER', `in the manifest, ${mistake}`));
  }

  #ended(status: ExitStatus): void {
    const hint = status.code === null ? undefined : 'neither the driver nor the manifest may call `process.exit`';
    this.#fail(exitText(status), hint);
  }

  #fail(what: string, hint: string | undefined): void {
    this.#failure.abort(failure(what, this.#logFile, hint));
  }
}

function failure(what: string, logFile: string, hint?: string): GamedayError {
  const message = `the bridge, which runs the manifest's \`connect\`, ${what}. This says nothing about the system`;
  return new GamedayError('BRIDGE_FAILED', `${message}\n  log: ${logFile}`, { hint });
}

function logFileIn(logDirectory: string): string {
  return join(logDirectory, `${BRIDGE}.log`);
}

function readConnectionLimit(environment: NodeJS.ProcessEnv): number {
  const given = environment[CONNECTIONS_VARIABLE];
  const connections = Number(given || CONNECTIONS);
  if (Number.isInteger(connections) && connections >= 1 && connections <= CONNECTIONS_MAX) return connections;
  throw new GamedayError('USAGE', `${CONNECTIONS_VARIABLE} is "${given}": expected 1 to ${CONNECTIONS_MAX}`);
}
