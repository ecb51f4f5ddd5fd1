/** Looks again and again, until q or Ctrl-C: on a terminal it draws one screen anew, elsewhere it prints lines. */

import { setTimeout as delay } from 'node:timers/promises';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { interruptedBy } from '../../model/interruption.ts';
import { type Context, print } from '../cli/context.ts';
import type { Colors, OutputStream } from '../cli/terminal.ts';

export interface Screen {
  readonly width: number;
  readonly height: number;
  readonly colors: Colors;
  readonly now: number;
}

/** What one look has found. */
export interface Sight {
  screen(screen: Screen): readonly string[];
  /** For a file or a pipe. */
  lines(): readonly string[];
}

/** What `process.stdin` is, as far as keys go. */
export interface Keyboard {
  readonly isTTY?: boolean;
  setRawMode?(raw: boolean): unknown;
  on(event: 'data', listener: (data: Buffer) => void): unknown;
  off(event: 'data', listener: (data: Buffer) => void): unknown;
  resume(): unknown;
  pause(): unknown;
}

const CTRL_C = '\u0003';
/** Alternate screen, no cursor; and back. What the terminal showed before is there again afterwards. */
const ENTER = '\u001b[?1049h\u001b[?25l';
const LEAVE = '\u001b[?25h\u001b[?1049l';

/** @param look resolves with nothing when there is no more to see */
export async function keepWatching(
  context: Context,
  intervalSeconds: number,
  look: () => Promise<Sight | undefined>,
  keyboard: Keyboard = process.stdin,
): Promise<ExitCode> {
  const { stdout, outColors } = context.terminal;
  const leaving = new AbortController();
  const signal = AbortSignal.any([context.signals.signal, leaving.signal]);
  const leave = () => leaving.abort();
  // The reader of a pipe has gone, as with `| head`.
  stdout.on?.('error', leave);
  const screen = stdout.isTTY ? openScreen(stdout, outColors, keyboard, leave) : undefined;
  try {
    while (!signal.aborted) {
      const sight = await look();
      if (sight === undefined) break;
      if (screen === undefined) for (const line of sight.lines()) print(context, line);
      else screen.show(sight);
      await delay(intervalSeconds * 1000, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    screen?.close();
    stdout.off?.('error', leave);
  }
  // To leave by Ctrl-C is the usual way; a supervisor's signal is told apart.
  const by = interruptedBy(context.signals.signal);
  return by === undefined || by === 'SIGINT' ? EXIT.pass : EXIT[by];
}

function openScreen(
  stream: OutputStream & { readonly rows?: number },
  colors: Colors,
  keyboard: Keyboard,
  leave: () => void,
) {
  let last: Sight | undefined;
  // In one write, over what is there: nothing flickers.
  const draw = () => {
    const lines = last?.screen({ width: stream.columns || 80, height: stream.rows || 24, colors, now: Date.now() });
    if (lines !== undefined) stream.write(`\u001b[H${lines.map((line) => `${line}\u001b[K`).join('\r\n')}\u001b[J`);
  };
  const onKey = (data: Buffer) => ['q', 'Q', CTRL_C].some((key) => data.includes(key)) && leave();
  const restore = () => stream.write(LEAVE);
  // Also when it is ended by force.
  process.once('exit', restore);
  stream.write(ENTER);
  stream.on?.('resize', draw);
  if (keyboard.isTTY) keyboard.setRawMode?.(true);
  keyboard.on('data', onKey);
  keyboard.resume();
  // Between two looks only the clock and the ages move.
  const ages = setInterval(draw, 1000);
  return {
    show(sight: Sight): void {
      last = sight;
      draw();
    },
    close(): void {
      clearInterval(ages);
      stream.off?.('resize', draw);
      keyboard.off('data', onKey);
      if (keyboard.isTTY) keyboard.setRawMode?.(false);
      keyboard.pause();
      process.off('exit', restore);
      restore();
    },
  };
}
