/** Reads the start of an HTTP response as leniently as Go does, and so as Prometheus and k6 do. Node's parser refuses more. */

/** Matches the head of an informational response, such as `103 Early Hints`, after which the real one follows. */
const INFORMATIONAL = /^HTTP\/\d\.\d +1\d\d/;
const EMPTY_LINE = /\n\r?\n/;

export interface StatusLine {
  /** Undefined if the line is not HTTP. */
  readonly status: number | undefined;
  /** The offset of the first byte after the line. */
  readonly end: number;
}

/** Finds the status line of the final response in the first bytes of a connection. Returns undefined if it needs more bytes. */
export function finalStatusLine(received: Buffer): StatusLine | undefined {
  let rest = received.toString('latin1');
  while (INFORMATIONAL.test(rest)) {
    const empty = EMPTY_LINE.exec(rest);
    if (empty === null) return undefined;
    rest = rest.slice(empty.index + empty[0].length);
  }
  const length = rest.indexOf('\n') + 1;
  if (length === 0) return undefined;
  const code = /^HTTP\/\d\.\d +(\d{3})\s/.exec(rest)?.[1];
  return { status: code === undefined ? undefined : Number(code), end: received.length - rest.length + length };
}
