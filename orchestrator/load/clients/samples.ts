/** Reads what the clients did from k6's JSON output, while k6 writes it. */

import { GrowingFile } from './growing_file.ts';
import { checkName, IS_SERVED, operationName, requestName, type Tags, type Timed, type Users } from './tallies.ts';

export interface Outcome extends Timed {
  readonly isFailed: boolean;
  /** Whether it failed with a status that the script names, and so may provoke. */
  readonly isRejected?: boolean;
}

export interface Samples {
  readonly requests: Outcome[];
  /** Those of Gameday's k6 library. */
  readonly operations: Outcome[];
  readonly checks: Outcome[];
  readonly iterations: Users['iterations'][number][];
  readonly users: Users['users'][number][];
}

interface Point {
  readonly metric: string;
  readonly type: string;
  readonly data: { readonly time: string; readonly value: number; readonly tags?: Tags | null };
}

const WANTED = /"metric":"((http_req|grpc_req|iteration)_duration|ws_connecting|checks|operations|vus)"/;
const PROTOCOLS: Readonly<Record<string, keyof typeof IS_SERVED>> = { grpc_req_duration: 'grpc', ws_connecting: 'ws' };

export class SampleReader {
  readonly samples: Samples = { requests: [], operations: [], checks: [], iterations: [], users: [] };
  readonly #file: GrowingFile;
  readonly #namedStatuses: readonly number[];

  constructor(file: string, namedStatuses: readonly number[]) {
    this.#file = new GrowingFile(file);
    this.#namedStatuses = namedStatuses;
  }

  /** Adds what k6 has written since the last call. */
  read(): void {
    this.#file.read((line) => {
      if (WANTED.test(line)) this.#add(JSON.parse(line) as Point);
    });
  }

  #add({ metric, type, data }: Point): void {
    const tags = data.tags ?? {};
    if (type !== 'Point' || /^::(setup|teardown)(::|$)/.test(tags.group ?? '')) return;
    // The library counts 0 operations of each outcome, so that its series exist.
    if (metric === 'operations' && data.value === 0) return;
    const { requests, operations, checks, iterations, users } = this.samples;
    const to = Date.parse(data.time);
    const from = to - data.value;
    if (metric === 'vus') users.push({ at: to, count: data.value });
    else if (metric === 'iteration_duration') iterations.push({ name: tags.scenario ?? '', from, to, users: 1 });
    else if (metric === 'checks') checks.push({ name: checkName(tags), from: to, to, isFailed: data.value === 0 });
    else if (metric === 'operations')
      operations.push({ name: operationName(tags), from: to, to, isFailed: !IS_SERVED.operation(tags) });
    else {
      const isFailed = !IS_SERVED[PROTOCOLS[metric] ?? 'http'](tags);
      const isRejected = isFailed && this.#namedStatuses.includes(Number(tags.status));
      requests.push({ name: requestName(tags), from, to, isFailed, isRejected });
    }
  }
}
