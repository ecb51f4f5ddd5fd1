/**
 * Finds what `JSON.parse` accepts and a node could not store or show as it was sent. The rules are those of I-JSON
 * (RFC 7493, section 2), and a limit on nesting.
 */
import { abbreviateText } from './schema.ts';

/** No schema needs more than five levels. `JSON.stringify` runs out of stack after a few thousand. */
const DEPTH_MAX = 32;

/** A double holds every number that has at most this many characters and no exponent. */
const EXACT_CHARACTERS_MAX = 15;
/** C's `%.17g` writes a double with this many digits. */
const DOUBLE_DIGITS = 17;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COLON = 0x3a;
const NUMBER = /[\d.]+(?:[eE][+-]?\d+)?/y;

interface Walk {
  /** The number of fields in all objects so far. */
  fields: number;
}

/** Says what is wrong with a value, as the end of a sentence that begins with its path. */
type Flaw = string | undefined;

/**
 * Describes the first flaw of a body in a sentence. Returns undefined if it has none.
 * @param text valid JSON
 * @param value what it parses to
 */
export function findFlaw(text: string, value: unknown): Flaw {
  const walk: Walk = { fields: 0 };
  const flaw = findFlawInValue(value, 0, walk) ?? findFlawInText(text, walk);
  return flaw === undefined ? undefined : `body${flaw}`;
}

function findFlawInValue(value: unknown, depth: number, walk: Walk): Flaw {
  // UTF-8 cannot encode a lone surrogate, so storing the text would change it.
  if (typeof value === 'string')
    return value.isWellFormed() ? undefined : ' holds half of a surrogate pair: requires valid Unicode';
  if (typeof value !== 'object' || value === null) return undefined;
  if (depth === DEPTH_MAX) return ` is nested too deeply: requires at most ${DEPTH_MAX} levels`;
  if (Array.isArray(value)) {
    for (const item of value) {
      const flaw = findFlawInValue(item, depth + 1, walk);
      if (flaw !== undefined) return flaw;
    }
    return undefined;
  }
  for (const name in value) {
    walk.fields += 1;
    if (!name.isWellFormed()) return ' has a name with half of a surrogate pair: requires valid Unicode';
    const flaw = findFlawInValue((value as Record<string, unknown>)[name], depth + 1, walk);
    if (flaw !== undefined) return `.${abbreviateText(name)}${flaw}`;
  }
  return undefined;
}

/** Finds the flaws that the parsed value hides: numbers that were rounded, and names that occur twice. */
function findFlawInText(text: string, { fields }: Walk): Flaw {
  let names = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) at = endOfString(text, at);
    else if (code === COLON) names += 1;
    else if (code >= 0x30 && code <= 0x39) {
      NUMBER.lastIndex = at;
      const [digits] = NUMBER.exec(text)!;
      if (!isKept(digits))
        return ` has the number ${abbreviateText(digits)}, which would become ${Number(digits)}: numbers must fit a 64-bit float`;
      at += digits.length - 1;
    }
  }
  return names === fields ? undefined : ' has a duplicate field in one object: field names must be unique';
}

/** Returns the position of the quote that ends the string at `start`. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(end - backslashes - 1) === BACKSLASH) backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
}

/** Whether an unsigned number survives parsing and printing, or is a fraction with all 17 digits of a double. */
function isKept(digits: string): boolean {
  if (digits.length <= EXACT_CHARACTERS_MAX && !/[eE]/.test(digits)) return true;
  const number = Number(digits);
  if (!Number.isFinite(number)) return false;
  if (String(number) === digits) return true;
  const sent = normalised(digits);
  if (sent === normalised(String(number))) return true;
  return !/^\d+$/.test(digits) && sent === normalised(number.toPrecision(DOUBLE_DIGITS));
}

/** Returns one canonical text for each value: `1.50e2` and `150` both give `15e3`, which stands for 0.15 × 10³. */
function normalised(digits: string): string {
  const [mantissa = '', exponent = '0'] = digits.toLowerCase().split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  const all = whole + fraction;
  const first = all.search(/[1-9]/);
  if (first === -1) return '0';
  let end = all.length;
  while (all[end - 1] === '0') end -= 1;
  return `${all.slice(first, end)}e${Number(exponent) + whole.length - first}`;
}
