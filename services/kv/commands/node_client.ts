/** HTTP client for one key-value node. Each request has its own connection, since the node may have restarted. */

import { request } from 'node:http';
import { parseJson } from '../../../basics/or_undefined.ts';
import { samplesOf, sumOf } from '../../../orchestrator/index.ts';
import type { NodeStatus, RaftHealth, ResyncAccepted, ResyncStats, SyncStatus } from '../api.ts';

interface Answer {
  readonly status: number;
  readonly body: string;
}

const ANSWER_TIMEOUT_MS = 1000;
/** A forced resync first takes a snapshot. */
const RESYNC_TIMEOUT_MS = 10_000;

export class NodeClient {
  readonly url: string;
  /** `127.0.0.1:8080`. */
  readonly address: string;
  readonly #timeoutMs: number;

  constructor(url: string, timeoutMs = ANSWER_TIMEOUT_MS) {
    this.url = url;
    this.address = new URL(url).host;
    this.#timeoutMs = timeoutMs;
  }

  /** This and the following methods resolve with undefined when the node gives no valid answer. */
  status(): Promise<NodeStatus | undefined> {
    return this.#json('/status');
  }

  health(): Promise<RaftHealth | undefined> {
    return this.#json('/_raft/health');
  }

  /** Returns the leader's view of the followers, whichever node is asked. */
  syncStatus(): Promise<SyncStatus | undefined> {
    return this.#json('/_raft/sync-status');
  }

  resyncStats(): Promise<ResyncStats | undefined> {
    return this.#json('/_raft/resync_stats');
  }

  /** Returns the number of client requests that the node has answered since it started. */
  async requests(): Promise<number | undefined> {
    const answer = await this.#ask('GET', '/metrics', this.#timeoutMs);
    if (answer?.status !== 200) return undefined;
    return sumOf(samplesOf(answer.body), 'http_requests_total', ({ route = '' }) => route.startsWith('/api/'));
  }

  /** Resolves with the node's answer or error, or with undefined when it does not answer. */
  async forceResync(target: string): Promise<ResyncAccepted | { readonly error: string } | undefined> {
    const path = `/_raft/force-resync?target=${encodeURIComponent(target)}`;
    const answer = await this.#ask('POST', path, RESYNC_TIMEOUT_MS);
    if (answer === undefined) return undefined;
    if (answer.status === 202) return JSON.parse(answer.body) as ResyncAccepted;
    return { error: describeError(answer) };
  }

  async #json<T>(path: string): Promise<T | undefined> {
    const answer = await this.#ask('GET', path, this.#timeoutMs);
    if (answer?.status !== 200) return undefined;
    // Something else may listen there.
    return parseJson<T>(answer.body);
  }

  #ask(method: string, path: string, timeoutMs: number): Promise<Answer | undefined> {
    return new Promise((resolve) => {
      // Pass the timeout on: a follower that has to find a leader first would wait longer.
      const headers = { 'request-timeout': String(timeoutMs / 1000) };
      const options = { method, headers, agent: false, signal: AbortSignal.timeout(timeoutMs) };
      const asked = request(this.url + path, options, (response) => {
        let body = '';
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          body += part;
        });
        response.once('end', () => resolve({ status: response.statusCode ?? 0, body }));
        response.once('error', () => resolve(undefined));
      });
      asked.once('error', () => resolve(undefined));
      asked.end();
    });
  }
}

function describeError({ status, body }: Answer): string {
  try {
    const { error } = JSON.parse(body) as { error: { code: string; message: string } };
    return `${error.message} (${error.code})`;
  } catch {
    return `HTTP ${status}`;
  }
}
