/**
 * A stream on which everything is text, except this process's own colours and cursor movements. These carry a random
 * mark, which no file, node or other program knows. The stream removes the mark.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import pc from 'picocolors';
import { printable, withoutWorkflowCommands } from './printable.ts';
import { mask } from './secrets/mask.ts';

export interface OutputStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
  write(text: string): unknown;
  on?(event: 'error' | 'resize', listener: () => void): unknown;
  off?(event: 'error' | 'resize', listener: () => void): unknown;
}

export type Colors = ReturnType<typeof pc.createColors>;

/** Precedes each control character that may pass. It starts with NUL so that, like that character, it ends a word. */
const MARK = `\0${randomText()}`;

/** Reads the system's random source directly, because loading `node:crypto` would slow `gameday --help` by a fifth. */
function randomText(): string {
  const bytes = Buffer.alloc(16);
  try {
    const device = openSync('/dev/urandom', 'r');
    readSync(device, bytes);
    closeSync(device);
  } catch {
    crypto.getRandomValues(bytes);
  }
  return bytes.toString('hex');
}

/** Marks an escape sequence, so that a `TextStream` lets it through. Use it for constants only. */
export function control(sequence: string): string {
  return sequence.replace(/\p{Cc}/gu, `${MARK}$&`);
}

/** Moves the cursor to the start of its line, and erases the line. */
export const CLEAR_LINE = control('\r\u001b[2K');

/** Creates colours that a `TextStream` lets through. Apply them after padding, because coloured text is longer than it looks. */
export function createColors(isEnabled: boolean): Colors {
  const colors = pc.createColors(isEnabled);
  if (!isEnabled) return colors;
  const entries = Object.entries(colors).map(([name, paint]) => [
    name,
    typeof paint === 'function' ? marked(paint) : paint,
  ]);
  return Object.fromEntries(entries) as Colors;
}

function marked(paint: Colors['red']): Colors['red'] {
  const [open = '', close = ''] = control(paint(' ')).split(' ');
  // The end of an inner colour would end this one, too.
  return (text) => `${open}${String(text).replaceAll(close, close + open)}${close}`;
}

export class TextStream implements OutputStream {
  readonly #stream: OutputStream;

  private constructor(stream: OutputStream) {
    this.#stream = stream;
  }

  /** Wraps the stream, unless it is a `TextStream` already. */
  static of(stream: OutputStream): TextStream {
    return stream instanceof TextStream ? stream : new TextStream(stream);
  }

  get isTTY(): boolean | undefined {
    return this.#stream.isTTY;
  }

  get columns(): number | undefined {
    return this.#stream.columns;
  }

  get rows(): number | undefined {
    return this.#stream.rows;
  }

  /** Writes a text without its secrets. */
  write(text: string): unknown {
    return this.#write(mask(text.split(MARK)));
  }

  /** Writes a text without masks: the help, which quotes no input, or a file for another program. */
  writeUnmasked(text: string): unknown {
    return this.#write(text.split(MARK));
  }

  /** Writes a document without its secrets. They are masked in its texts only, so the JSON stays valid. */
  writeJson(document: unknown): unknown {
    return this.#write([`${JSON.stringify(mask(JSON.parse(JSON.stringify(document))), null, 2)}\n`]);
  }

  /** @param pieces each but the first begins with a control character that may pass */
  #write(pieces: readonly string[]): unknown {
    const [first = '', ...rest] = pieces;
    const parts = rest.map((part) => part.charAt(0) + printable(part.slice(1)));
    return this.#stream.write(withoutWorkflowCommands(printable(first) + parts.join('')));
  }

  on(event: 'error' | 'resize', listener: () => void): void {
    this.#stream.on?.(event, listener);
  }

  off(event: 'error' | 'resize', listener: () => void): void {
    this.#stream.off?.(event, listener);
  }
}
