/** Queries a node by its URL, regardless of who started the node. */
import { connect } from 'node:net';
import type { SystemManifest } from '../../api/system.ts';
import { messageOf } from '../../basics/message_of.ts';
import { within } from '../../basics/within.ts';
import { LEADER } from '../model/bridge.ts';
import { withCredentials } from '../model/node_address.ts';
import { askBridge, isLeaderAtBridge } from '../programs/bridge_api.ts';
import { httpAnswer, isSuccess } from '../programs/http_answer.ts';
import { tlsMistake } from '../programs/trust.ts';

const READY_TIMEOUT_MS = 1000;
/** A node that does not report its role within this time counts as not having it. */
const ROLE_MS = 2000;
const OPERATION_MS = 60_000;

export class NodeClient {
  readonly #manifest: SystemManifest;
  readonly #url: string;
  /** The base URL with the node's credentials, for requests only. */
  readonly #urlWithCredentials: string;
  readonly #bridgeUrl: string | undefined;

  /**
   * @param url base URL of the node's first port
   * @param bridgeUrl where the bridge serves the node, if the manifest has `connect`
   */
  constructor(manifest: SystemManifest, url: string, bridgeUrl?: string) {
    this.#bridgeUrl = bridgeUrl;
    this.#manifest = manifest;
    this.#url = url;
    this.#urlWithCredentials = withCredentials(manifest, url);
  }

  async isReady(): Promise<boolean> {
    return (await this.readiness()) === true;
  }

  /** Returns true, or the reason why the node is not ready. */
  async readiness(): Promise<true | string> {
    const path = this.#manifest.paths?.ready;
    const byPath = path === undefined ? undefined : await this.#answersAt(path);
    if (typeof byPath === 'string') return byPath;
    // A driver that routes may get its answer from another node.
    if (this.#manifest.routes && !(await this.listens())) return `no connection to ${this.#url}`;
    if (this.#bridgeUrl !== undefined)
      return askBridge(`${this.#bridgeUrl}/ready`, { timeoutMs: READY_TIMEOUT_MS }).then(() => true, messageOf);
    return byPath ?? ((await accepts(new URL(this.#url))) || `no connection to ${this.#url}`);
  }

  /** Whether the node's first port is open. */
  listens(): Promise<boolean> {
    return accepts(new URL(this.#url));
  }

  async #answersAt(path: string): Promise<true | string> {
    const answer = await httpAnswer(this.#urlWithCredentials + path, READY_TIMEOUT_MS);
    if (isSuccess(answer)) return true;
    const asked = `GET ${this.#url}${path}`;
    if (typeof answer === 'number') return `${asked} answered ${answer}`;
    return `${asked}: ${tlsMistake(answer) ?? describeRequestError(answer)}`;
  }

  /** Whether the manifest's `probe`, a request that needs a working cluster, or else a write succeeds. False without either. */
  async serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    const probe = this.#manifest.paths?.probe;
    if (probe !== undefined) return isSuccess(await httpAnswer(this.#urlWithCredentials + probe, timeoutMs, signal));
    if (this.#bridgeUrl === undefined) return false;
    return askBridge(`${this.#bridgeUrl}/probe`, { method: 'POST', timeoutMs, signal }).then(
      () => true,
      () => false,
    );
  }

  async hasRole(role: string): Promise<boolean> {
    // A server has none of the manifest's roles, but its connection may say that it leads.
    const isAtBridge = role === LEADER && this.#bridgeUrl !== undefined;
    const test = this.#manifest.roles?.[role] ?? (isAtBridge ? isLeaderAtBridge : undefined);
    if (test === undefined) return false;
    const url = test === isLeaderAtBridge ? this.#bridgeUrl : this.#url;
    if (url === undefined) return false;
    return within(ROLE_MS, `roles.${role}`, () => test(url)).catch(() => false);
  }

  async operate(name: string, nodeUrls: readonly string[]): Promise<void> {
    const operation = this.#manifest.operations?.[name];
    if (operation !== undefined)
      return within(OPERATION_MS, `operations.${name}`, () => operation(this.#url, nodeUrls));
    if (this.#bridgeUrl === undefined) throw new Error(`${this.#manifest.name} has no operation "${name}"`);
    const url = `${this.#bridgeUrl}/operations/${encodeURIComponent(name)}`;
    await askBridge(url, { method: 'POST', timeoutMs: OPERATION_MS });
  }
}

/** Returns why a request got no answer. */
function describeRequestError({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'ABORT_ERR') return `no answer within ${READY_TIMEOUT_MS / 1000} s`;
  return code === 'ECONNREFUSED' ? 'connection refused' : message || `${code}`;
}

/** Whether the URL's host and port accept a TCP connection. */
function accepts({ hostname, port, protocol }: URL): Promise<boolean> {
  return new Promise((resolve) => {
    // A URL has an IPv6 address in brackets.
    const host = hostname.replace(/^\[|\]$/g, '');
    const socket = connect({ host, port: Number(port || (protocol === 'https:' ? 443 : 80)) });
    const end = (accepted: boolean) => {
      socket.destroy();
      resolve(accepted);
    };
    socket.setTimeout(READY_TIMEOUT_MS, () => end(false));
    socket.once('connect', () => end(true));
    socket.once('error', () => end(false));
  });
}
