/** Reads what the clients did from k6's JSON output, while k6 writes it. */

import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

/** Something that took time. All times are epoch milliseconds. */
export interface Timed {
  /** What tells it from others of its kind, such as `GET /items/#`, or the name of a check or of k6's scenario. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export interface Outcome extends Timed {
  readonly isFailed: boolean;
}

export interface Request extends Outcome {
  /** Whether it failed with a status that the script names, and so may provoke. */
  readonly isRejected: boolean;
}

export interface Samples {
  readonly requests: Request[];
  /** The script's checks, and the operations of Gameday's k6 library. */
  readonly checks: Outcome[];
  readonly iterations: Timed[];
  /** How many virtual users were in an iteration, once a second. */
  readonly users: { readonly at: number; readonly count: number }[];
}

interface Point {
  readonly metric: string;
  readonly type: string;
  readonly data: { readonly time: string; readonly value: number; readonly tags?: Tags | null };
}

type Tags = Readonly<Record<string, string | undefined>>;

const WANTED = /"metric":"((http_req|grpc_req|iteration)_duration|ws_connecting|checks|operations|vus)"/;
/** Matches the parts of a path that differ from request to request. */
const IDENTIFIER = /(?<=\/)[^/]*\d[^/]*/g;
const CHUNK_BYTES = 1 << 20;

export class SampleReader {
  readonly samples: Samples = { requests: [], checks: [], iterations: [], users: [] };
  readonly #file: string;
  readonly #namedStatuses: readonly number[];
  readonly #decoder = new StringDecoder();
  #position = 0;
  #unfinishedLine = '';

  constructor(file: string, namedStatuses: readonly number[]) {
    this.#file = file;
    this.#namedStatuses = namedStatuses;
  }

  /** Adds what k6 has written since the last call. */
  read(): void {
    if (!existsSync(this.#file)) return;
    const descriptor = openSync(this.#file, 'r');
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    try {
      for (let length = CHUNK_BYTES; length === CHUNK_BYTES; this.#position += length) {
        length = readSync(descriptor, chunk, 0, CHUNK_BYTES, this.#position);
        const lines = (this.#unfinishedLine + this.#decoder.write(chunk.subarray(0, length))).split('\n');
        this.#unfinishedLine = lines.pop()!;
        for (const line of lines) if (WANTED.test(line)) this.#add(JSON.parse(line) as Point);
      }
    } finally {
      closeSync(descriptor);
    }
  }

  #add({ metric, type, data }: Point): void {
    const tags = data.tags ?? {};
    if (type !== 'Point' || /^::(setup|teardown)(::|$)/.test(tags.group ?? '')) return;
    const { requests, checks, iterations, users } = this.samples;
    const to = Date.parse(data.time);
    const from = to - data.value;
    if (metric === 'vus') users.push({ at: to, count: data.value });
    else if (metric === 'iteration_duration') iterations.push({ name: tags.scenario ?? '', from, to });
    else if (metric === 'checks') checks.push({ name: tags.check ?? '', from: to, to, isFailed: data.value === 0 });
    else if (metric === 'operations')
      checks.push({ name: 'the operation succeeds', from: to, to, isFailed: tags.outcome === 'failed' });
    else {
      const isFailed = hasFailed(metric, tags);
      const isRejected = isFailed && this.#namedStatuses.includes(Number(tags.status));
      requests.push({ name: requestName(tags), from, to, isFailed, isRejected });
    }
  }
}

function hasFailed(metric: string, { status = '', expected_response: expected }: Tags): boolean {
  if (metric === 'grpc_req_duration') return status !== '0';
  if (metric === 'ws_connecting') return status !== '101';
  return status === '0' || (expected === undefined ? !/^[123]/.test(status) : expected !== 'true');
}

/** Leaves out the address and the query, which may hold secrets. */
function requestName({ method = '', name, url = '' }: Tags): string {
  const path = (name ?? url).replace(/^\w+:\/\/[^/]*|\?.*/g, '').replace(IDENTIFIER, '#');
  return `${method} ${path}`.trim();
}
