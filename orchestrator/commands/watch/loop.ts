/** Polls until q or Ctrl-C. On a terminal it redraws one screen; elsewhere it prints lines. */

import { setTimeout as delay } from 'node:timers/promises';
import type { WatchRow, WatchView } from '../../../api/watch.ts';
import { control } from '../../../basics/text_stream.ts';
import { interruptedBy } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { type Context, print, withProgramNames } from '../cli/context.ts';
import { type PastEvent, renderScreen } from './screen.ts';

export interface WatchOptions {
  readonly title: string;
  readonly intervalSeconds: number;
}

const EVENTS_MAX = 100;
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
  { title, intervalSeconds }: WatchOptions,
  poll: () => Promise<WatchView | undefined>,
): Promise<ExitCode> {
  const { stdout } = context.terminal;
  const leaving = new AbortController();
  const signal = AbortSignal.any([context.signals.signal, leaving.signal]);
  const leave = () => leaving.abort();
  // The stream fails when the reader of a pipe has gone, as with `| head`.
  stdout.on?.('error', leave);
  const screen = stdout.isTTY ? openScreen(context, title, leave) : undefined;
  try {
    while (!signal.aborted) {
      const view = await poll();
      if (view === undefined) break;
      if (screen === undefined) printLines(context, view);
      else screen.show(view);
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

function printLines(context: Context, { events = [], line }: WatchView): void {
  const time = new Date().toISOString();
  for (const { text } of events) print(context, `${time}  * ${text}`);
  print(context, `${time}  ${line}`);
}

function openScreen(context: Context, title: string, leave: () => void) {
  const { stdout: stream, outColors: colors } = context.terminal;
  const keyboard = process.stdin;
  let last: WatchView | undefined;
  let events: readonly PastEvent[] = [];
  const draw = () => {
    if (last === undefined) return;
    const screen = { title, width: stream.columns || 80, height: stream.rows || 24, colors, now: Date.now() };
    const lines = renderScreen(last, events, screen);
    // One write over the old content avoids flicker.
    stream.write(HOME + lines.map((line) => line + ERASE_RIGHT).join(NEXT_LINE) + ERASE_BELOW);
  };
  const onKey = (data: Buffer) => ['q', 'Q', CTRL_C].some((key) => data.includes(key)) && leave();
  const restore = () => stream.write(LEAVE);
  // Restore the terminal after a forced exit, too.
  process.once('exit', restore);
  stream.write(ENTER);
  stream.on?.('resize', draw);
  if (keyboard.isTTY) keyboard.setRawMode(true);
  keyboard.on('data', onKey);
  keyboard.resume();
  // Redraw between polls, to keep the clock and the ages current.
  const ages = setInterval(draw, 1000);
  return {
    show(view: WatchView): void {
      const typed = (row: WatchRow) => ({ ...row, text: withProgramNames(context, row.text) });
      last = { ...view, sections: view.sections.map((rows) => rows.map(typed)) };
      const added = (view.events ?? []).map((event) => ({ ...event, at: Date.now() }));
      events = [...added.reverse(), ...events].slice(0, EVENTS_MAX);
      draw();
    },
    close(): void {
      clearInterval(ages);
      stream.off?.('resize', draw);
      keyboard.off('data', onKey);
      if (keyboard.isTTY) keyboard.setRawMode(false);
      keyboard.pause();
      process.off('exit', restore);
      restore();
    },
  };
}
