/**
 * The one function that masks all that is shown or leaves the machine.
 *
 * A mask is as long as its secret, because the times of log lines are stored by byte offset. It is also a valid
 * password, so a server and a client that shared one still do.
 */
import type { TextKind } from './secret_patterns.ts';
import { flagBefore, Secrets } from './secrets.ts';

/** The secrets belong to the process, as its terminal does: any message may quote any input that was read. */
let known: Secrets | undefined;

/** Returns the secrets that this process has learnt. It begins with those of its environment and its command line. */
export function knownSecrets(): Secrets {
  if (known === undefined) {
    known = new Secrets();
    learnProcess();
  }
  return known;
}

export function learnProcess(): void {
  knownSecrets().learnVariables(process.env);
  knownSecrets().learnWords(process.argv.slice(2));
}

/** Lets a test continue as a new process would. */
export function forgetSecrets(): void {
  known = undefined;
}

/**
 * Returns a text without its secrets, or a copy of data in which each text is masked. Numbers and the names of fields
 * stay. Call it before a text is escaped, shortened or compressed.
 */
export function mask<Data>(data: Data, kind: TextKind = 'output'): Data {
  return maskValue(data, kind, '', new Map()) as Data;
}

/** An object that occurs twice has one copy, since it may also be the key of a map. */
function maskValue(data: unknown, kind: TextKind, name: string, copies: Map<object, object>): unknown {
  if (typeof data === 'string') return maskText(data, kind, name);
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map((item, index) => maskValue(item, kind, flagBefore(data, index), copies));
  if (data instanceof Map) return new Map(maskValue([...data], kind, '', copies) as [unknown, unknown][]);
  if (data instanceof Set) return new Set(maskValue([...data], kind, '', copies) as unknown[]);
  if (ArrayBuffer.isView(data) || data instanceof Date || data instanceof RegExp) return data;
  if (copies.has(data)) return copies.get(data);
  // A key that is a plain word is a field, on which the readers of the data rely.
  const entries = Object.entries(data).map(([key, value]) => [
    /^[a-z_]+$/i.test(key) ? key : maskText(key, kind, ''),
    maskValue(value, kind, key, copies),
  ]);
  const copy = Object.fromEntries(entries);
  copies.set(data, copy);
  return copy;
}

function maskText(text: string, kind: TextKind, field: string): string {
  const secrets = knownSecrets();
  const found = secrets.find(text, kind, field).sort((a, b) => a.at - b.at || b.value.length - a.value.length);
  let masked = '';
  for (const { name, value, at } of found) {
    const end = masked.length;
    if (at + value.length <= end) continue;
    masked += text.slice(end, at) + maskOf(value).slice(Math.max(0, end - at));
    if (name !== '') secrets.masked.add(name);
    if (secrets.isCommon(value)) secrets.common.add(name);
  }
  return masked + text.slice(masked.length);
}

function maskOf(value: string): string {
  // A number stays a number, so that JSON stays valid.
  if (/^\d+$/.test(value)) return '9'.repeat(value.length);
  return value.replace(/\S.*/g, ({ length }) => (length < 8 ? '' : 'REDACTED').padEnd(length, 'X'));
}
