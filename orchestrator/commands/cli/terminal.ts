/** The CLI's output: results go to stdout, progress and errors to stderr. */
import { type Colors, createColors, type OutputStream, TextStream } from '../../../basics/text_stream.ts';

export type { Colors };

export interface Terminal {
  /** Both streams show control characters as text, whatever is written. Only the colours below get through. */
  readonly stdout: TextStream;
  readonly stderr: TextStream;
  /** Each stream has its own colours, since one may be a pipe and the other a terminal. */
  readonly outColors: Colors;
  readonly errColors: Colors;
}

export function createTerminal(
  stdout: OutputStream,
  stderr: OutputStream,
  environment: Readonly<Record<string, string | undefined>>,
): Terminal {
  const allowed = !environment.NO_COLOR && environment.TERM !== 'dumb';
  const colors = (stream: OutputStream) => createColors(allowed && stream.isTTY === true);
  return {
    stdout: TextStream.of(stdout),
    stderr: TextStream.of(stderr),
    outColors: colors(stdout),
    errColors: colors(stderr),
  };
}

/** Returns the width of the terminal. A file or a pipe has no width, so nothing is cut there. */
export function widthOf({ isTTY, columns }: OutputStream): number {
  return isTTY ? columns || 80 : Number.POSITIVE_INFINITY;
}

/** The progress text while nodes start. */
export function readyText(ready: number, total: number): string {
  return ready === 0 ? `starting ${total} ${total === 1 ? 'node' : 'nodes'}` : `${ready} of ${total} nodes ready`;
}
