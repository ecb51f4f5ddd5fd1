/**
 * Adds to k6's samples what the gate cannot learn from their tags. The gate imports this module before the user's script, so a script that
 * keeps one of k6's functions in a variable gets the replaced one.
 */
import exec from 'k6/execution';
import http from 'k6/http';
import { Trend } from 'k6/metrics';
import ws from 'k6/ws';
import { originOf, POSITIONS } from './request_origin.ts';

type Call = (...values: unknown[]) => unknown;
type Calls = Record<string, Call>;

/** The time for which a handler of `k6/ws` ran while an answer was due. k6 stamps a message only when no handler runs. */
const handlerBlocked = new Trend('gate_handler_blocked', true);

/** The metadata of this virtual user's samples; absent outside of iterations, and when samples are not written. */
let metadata: Record<string, string | number | boolean> | undefined;
let hosts: Readonly<Record<string, string>> = {};

for (const [name, [position]] of Object.entries(POSITIONS)) noteAddresses(name, (values) => [values[position]]);
noteAddresses('batch', ([requests]) =>
  Object.values(requests as object).map((request) => (Array.isArray(request) ? request[1] : request)),
);
noteDeafness();

/** @param renamed the script's option `hosts` */
export function watchRequests(renamed: Readonly<Record<string, string>> = {}) {
  hosts = renamed;
  return {
    /** Marks the samples of the iteration that begins. */
    begin(): void {
      metadata = exec.vu.metrics.metadata;
      metadata.gate_user = String(__VU);
    },
  };
}

/** k6 replaces the tag `url` of a request that has a `name`, so the address goes into the metadata. */
function noteAddresses(name: string, urlsOf: (values: unknown[]) => unknown[]): void {
  const calls = http as unknown as Calls;
  const original = calls[name]!;
  calls[name] = (...values) => {
    if (metadata !== undefined)
      metadata.gate_addresses = [...new Set(urlsOf(values).map((url) => originOf(url, hosts)))].join(' ');
    return original(...values);
  };
}

function noteDeafness(): void {
  const calls = ws as unknown as Calls;
  const connect = calls.connect!;
  calls.connect = (...values) => {
    if (metadata === undefined) return connect(...values);
    const prepare = values.at(-1) as Call;
    return connect(...values.slice(0, -1), (socket: Calls) => watchSocket(socket, prepare));
  };
}

function watchSocket(socket: Calls, prepare: Call): void {
  let due = 0;
  let dueSinceMs = 0;
  const timed =
    (handler: unknown): Call =>
    (...values) => {
      const begunMs = Date.now();
      (handler as Call)(...values);
      if (due > 0) handlerBlocked.add(Date.now() - Math.max(begunMs, dueSinceMs));
    };
  const sending =
    (name: string): Call =>
    (...values) => {
      if (due === 0) dueSinceMs = Date.now();
      due += 1;
      return socket[name]!(...values);
    };
  for (const event of ['message', 'binaryMessage'])
    socket.on!(event, () => {
      due = Math.max(0, due - 1);
    });
  timed(prepare)({
    send: sending('send'),
    sendBinary: sending('sendBinary'),
    on: (event: string, handler: unknown) => socket.on!(event, event === 'close' ? handler : timed(handler)),
    setTimeout: (handler: unknown, ms: number) => socket.setTimeout!(timed(handler), ms),
    setInterval: (handler: unknown, ms: number) => socket.setInterval!(timed(handler), ms),
    ping: () => socket.ping!(),
    close: (...values: unknown[]) => socket.close!(...values),
  });
}
