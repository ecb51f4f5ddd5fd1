/** Polls until q or Ctrl-C. On a terminal it redraws one screen; elsewhere it prints lines. */

import { setTimeout as delay } from 'node:timers/promises';
import { control } from '../../../basics/text_stream.ts';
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

/** The result of one poll, ready to be shown. */
export interface Frame {
  screen(screen: Screen): readonly string[];
  /** The output for a file or a pipe. */
  lines(): readonly string[];
}

/** The part of `process.stdin` that reads keys. */
export interface Keyboard {
  readonly isTTY?: boolean;
  setRawMode?(raw: boolean): unknown;
  on(event: 'data', listener: (data: Buffer) => void): unknown;
  off(event: 'data', listener: (data: Buffer) => void): unknown;
  resume(): unknown;
  pause(): unknown;
}

const CTRL_C = '\u0003';
/** Enter and leave the alternate screen, without a cursor. Leaving restores the terminal's earlier content. */
const ENTER = control('\u001b[?1049h\u001b[?25l');
const LEAVE = control('\u001b[?25h\u001b[?1049l');
const HOME = control('\u001b[H');
const ERASE_RIGHT = control('\u001b[K');
const ERASE_BELOW = control('\u001b[J');
const NEXT_LINE = control('\r\n');

/** @param poll resolves with undefined when there is nothing more to watch */
export async function keepWatching(
  context: Context,
  intervalSeconds: number,
  poll: () => Promise<Frame | undefined>,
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
      const frame = await poll();
      if (frame === undefined) break;
      if (screen === undefined) for (const line of frame.lines()) print(context, line);
      else screen.show(frame);
      await delay(intervalSeconds * 1000, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    screen?.close();
    stdout.off?.('error', leave);
  }
  // Ctrl-C is the normal way to leave. Other signals keep their exit codes.
  const by = interruptedBy(context.signals.signal);
  return by === undefined || by === 'SIGINT' ? EXIT.pass : EXIT[by];
}

function openScreen(stream: OutputStream, colors: Colors, keyboard: Keyboard, leave: () => void) {
  let last: Frame | undefined;
  // One write over the old content avoids flicker.
  const draw = () => {
    const lines = last?.screen({ width: stream.columns || 80, height: stream.rows || 24, colors, now: Date.now() });
    if (lines !== undefined) stream.write(HOME + lines.map((line) => line + ERASE_RIGHT).join(NEXT_LINE) + ERASE_BELOW);
  };
  const onKey = (data: Buffer) => ['q', 'Q', CTRL_C].some((key) => data.includes(key)) && leave();
  const restore = () => stream.write(LEAVE);
  // Restore the terminal after a forced exit, too.
  process.once('exit', restore);
  stream.write(ENTER);
  stream.on?.('resize', draw);
  if (keyboard.isTTY) keyboard.setRawMode?.(true);
  keyboard.on('data', onKey);
  keyboard.resume();
  // Redraw between polls, to keep the clock and the ages current.
  const ages = setInterval(draw, 1000);
  return {
    show(frame: Frame): void {
      last = frame;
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
