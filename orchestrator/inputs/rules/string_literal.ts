/** Reads the string literals of PromQL, which have the escapes of Go. */

/** Escapes of bytes are taken in runs, since several of them make one character of UTF-8. */
const ESCAPE = /((?:\\x\p{AHex}{2}|\\[0-7]{3})+)|\\(u\p{AHex}{4}|U00(?:0\p{AHex}|10)\p{AHex}{4})|\\([abfnrtv\\'"])/gu;
const CONTROLS: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Returns the value of a literal, which is given with its quotes. */
export function unescaped(literal: string): string {
  const inner = literal.slice(1, -1);
  if (literal.startsWith('`')) return inner;
  return inner.replaceAll(ESCAPE, (_, bytes: string | undefined, codePoint: string | undefined, character: string) => {
    if (bytes !== undefined) return Buffer.from(bytes.split('\\').slice(1).map(byteOf)).toString();
    if (codePoint !== undefined) return String.fromCodePoint(Number.parseInt(codePoint.slice(1), 16));
    return CONTROLS[character] ?? character;
  });
}

function byteOf(digits: string): number {
  return digits.startsWith('x') ? Number.parseInt(digits.slice(1), 16) : Number.parseInt(digits, 8);
}
