/**
 * The one function that masks all that is shown or leaves the machine.
 *
 * A mask is as long as its secret, because the times of log lines are stored by byte offset. It is also a valid
 * password, so a server and a client that shared one still do.
 */
import type { TextKind } from './secret_patterns.ts';
import { flagBefore, Secrets } from './secrets.ts';

/**
 * A `history` is masked like `values`, and a `label` like a `record`. In both, different secrets get different masks, so that
 * checkers find the same anomalies and no two series merge.
 */
export type MaskKind = TextKind | 'history' | 'label';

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
 * Returns a text without its secrets, or a copy of data in which each text is masked. The names of fields stay.
 * Call it before a text is escaped, shortened or compressed.
 */
export function mask<Data>(data: Data, kind: MaskKind = 'output'): Data {
  return maskValue(data, kind, '', new Map()) as Data;
}

/** Whether the stored value of a setting has lost a secret to a mask. */
export function hasMask(name: string, value: string): boolean {
  return value.includes('REDACTED') || (/^(X+|9{4,})$/.test(value) && knownSecrets().isSecretSetting(name));
}

/** An object that occurs twice has one copy, since it may also be the key of a map. */
function maskValue(data: unknown, kind: MaskKind, name: string, copies: Map<object, object>): unknown {
  if (typeof data === 'string') return maskText(data, kind, name);
  if (typeof data === 'number' && /record|message/.test(kind) && /passw(or)?d$/i.test(name) && /^\d+$/.test(`${data}`))
    return Number(maskText(String(data), kind, name));
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data))
    return data.map((item, index) => maskValue(item, kind, flagBefore(data, index) || name, copies));
  if (data instanceof Map) return new Map(maskValue([...data], kind, '', copies) as [unknown, unknown][]);
  if (data instanceof Set) return new Set(maskValue([...data], kind, '', copies) as unknown[]);
  if (ArrayBuffer.isView(data) || data instanceof Date || data instanceof RegExp) return data;
  if (copies.has(data)) return copies.get(data);
  const entries = new Map<string, unknown>();
  for (const [key, value] of Object.entries(data)) {
    // A key that is a plain word is a field, on which the readers of the data rely.
    const masked = /^[a-z_]+$/i.test(key) ? key : maskText(key, kind, '');
    // Two keys may differ only in their secrets.
    entries.set(entries.has(masked) ? `${masked} (${entries.size})` : masked, maskValue(value, kind, key, copies));
  }
  const copy = Object.fromEntries(entries);
  copies.set(data, copy);
  return copy;
}

function maskText(text: string, kind: MaskKind, field: string): string {
  const secrets = knownSecrets();
  const found = secrets
    .find(text, kind === 'history' ? 'values' : kind === 'label' ? 'record' : kind, field)
    .sort((a, b) => a.at - b.at || b.value.length - a.value.length);
  let masked = '';
  for (const { name, value, at } of found) {
    const end = masked.length;
    if (at + value.length <= end) continue;
    const ending = kind === 'history' || kind === 'label' ? endingOf(secrets.ordinalOf(value)) : '';
    const whole = maskOf(value).slice(0, value.length - ending.length) + ending;
    masked += text.slice(end, at) + whole.slice(Math.max(0, end - at));
    if (name !== '') secrets.masked.add(name);
    if (secrets.isCommon(value)) secrets.common.add(name);
  }
  return masked + text.slice(masked.length);
}

/** Keeps the different values of a history apart. It has no 9, since that is the mask of a digit. */
function endingOf(ordinal: number): string {
  return ordinal === 0 ? '' : ordinal.toString(9);
}

function maskOf(value: string): string {
  // A number stays a number, so that JSON stays valid.
  if (/^\d+$/.test(value)) return '9'.repeat(value.length);
  return value.replace(/\S.*/g, ({ length }) => (length < 8 ? '' : 'REDACTED').padEnd(length, 'X'));
}
