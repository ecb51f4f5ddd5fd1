/** Typed client of QR-Avalanche. What it sends was signed before the load: k6 cannot sign with ML-DSA. */
import { sleep } from 'k6';
import { SharedArray } from 'k6/data';
import { type JsonReply, send } from '../lib/http.ts';

declare function open(path: string): string;

/** The JSON body of a transaction. */
export type SignedTransaction = Readonly<Record<string, unknown>>;

/** Where a transaction is: `processing`, `accepted`, `final` or `rejected`. */
export interface TransactionState {
  readonly id: string;
  readonly status: 'processing' | 'accepted' | 'final' | 'rejected';
}

export type TransactionReply = JsonReply<TransactionState>;

/** Of what lost against a rival, or came after it. */
export const CONFLICT = 409;
const TIMEOUT = 408;
/** Between two questions after the same transaction: doubles, since who has waited long waits longer. */
const LOOK_SECONDS_MIN = 0.1;
const LOOK_SECONDS_MAX = 1;

/** One a line, in the memory of all users together. @param variable k6's, with the path */
export function signedTransactions(variable: string): readonly SignedTransaction[] {
  const path = __ENV[variable];
  if (path === undefined) throw new Error(`${variable} is not set: transactions are signed by \`gameday run\``);
  return new SharedArray(variable, () =>
    open(path)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as SignedTransaction),
  );
}

export function submit(
  url: string,
  transaction: SignedTransaction,
  timeoutSeconds: number,
  traceparent?: string,
): TransactionReply {
  return send(
    url,
    { method: 'POST', path: '/transactions', name: 'POST /transactions', body: transaction },
    timeoutSeconds,
    traceparent,
  );
}

/**
 * Submits a transaction and asks until it has one of these states. One that has none of them in time is answered with 408: submitting it again, anywhere,
 * is safe, since its id is its content. One that is rejected, and should not be, with 409.
 */
export function settle(
  url: string,
  transaction: SignedTransaction,
  wanted: readonly TransactionState['status'][],
  timeoutSeconds: number,
  traceparent?: string,
): TransactionReply {
  const begin = Date.now();
  const left = () => timeoutSeconds - (Date.now() - begin) / 1000;
  let reply = submit(url, transaction, timeoutSeconds, traceparent);
  for (let wait = LOOK_SECONDS_MIN; reply.body !== null; wait = Math.min(wait * 2, LOOK_SECONDS_MAX)) {
    const { id, status } = reply.body;
    const seconds = (Date.now() - begin) / 1000;
    if (wanted.includes(status)) return { ...reply, seconds };
    if (status === 'rejected') return { ...reply, seconds, status: CONFLICT };
    if (left() <= wait) return { ...reply, seconds, status: TIMEOUT };
    sleep(wait);
    const look = { method: 'GET', path: `/transactions/${id}`, name: 'GET /transactions/:id' } as const;
    reply = send<TransactionState>(url, look, left());
  }
  return reply;
}
