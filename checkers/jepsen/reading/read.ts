/** Reads a history in any of Jepsen's forms, which it tells apart by how the text begins. */
import { type Paired, Pairing } from './calls.ts';
import { SyntaxProblem } from './edn.ts';
import type { Event } from './event.ts';
import { readLogLines } from './log_lines.ts';
import { readMaps } from './maps.ts';

export type Format = 'edn' | 'json' | 'log';

export interface Recording extends Paired {
  readonly format: Format;
  /** True for a log such as Porcupine's test data, which begins with an operation after `INFO jepsen.util -`. */
  readonly isBareLog: boolean;
  /** The line in which the text ends too early; null if it is whole. */
  readonly cutAt: number | null;
  /** True for a log whose last line is an operation without a line end: its value may lack digits. */
  readonly mayBeCut: boolean;
}

const HEAD_BYTES = 4096;
const BARE_LOG = /^\s*INFO\s+jepsen\.util\s+-\s+\d+\s+:invoke\s/;
const NEWLINE = 0x0a;

/** @param bytes UTF-8 @throws SyntaxProblem unless the only problem is that the text is cut off */
export function readRecording(bytes: Buffer): Recording {
  const head = bytes.toString('latin1', 0, HEAD_BYTES);
  const format = detectFormat(head);
  const pairing = new Pairing();
  let cutAt: number | null = null;
  try {
    const take = (event: Event) => pairing.take(event);
    if (format === 'log') readLogLines(bytes, take);
    else readMaps(bytes, format, take);
  } catch (error) {
    if (!(error instanceof SyntaxProblem && error.isCutOff)) throw error;
    cutAt = error.line;
  }
  const mayBeCut = format === 'log' && cutAt === null && endsInNumber(bytes);
  return { ...pairing.finish(), format, isBareLog: BARE_LOG.test(head), cutAt, mayBeCut };
}

function detectFormat(head: string): Format {
  if (/^[\s[]*\{\s*"/.test(head)) return 'json';
  // A line of a log may begin with a bracket, too: `[main] INFO`.
  return /^[\s[(]*([{;]|#[\w:])|^\s*[[(][\s\])]*$/.test(head) ? 'edn' : 'log';
}

function endsInNumber(bytes: Buffer): boolean {
  const line = bytes.toString('latin1', bytes.lastIndexOf(NEWLINE) + 1);
  return /:(invoke|ok)\s+\S+\s+-?\d+$/.test(line);
}
