/** Lays out a view of `watch` for a terminal: rows, a table of the nodes, and recent events. */

import type { WatchRow, WatchText, WatchView } from '../../../api/watch.ts';
import { printableLine } from '../../../basics/printable.ts';
import { formatClock } from '../../model/format.ts';
import { durationLiteral } from '../../model/units.ts';
import { shorten } from '../../print/columns.ts';
import type { Colors } from '../cli/terminal.ts';

export interface Screen {
  readonly title: string;
  readonly width: number;
  readonly height: number;
  readonly colors: Colors;
  /** Epoch ms. */
  readonly now: number;
}

export interface PastEvent extends WatchText {
  /** Epoch ms. */
  readonly at: number;
}

const LABEL_WIDTH = 12;
/** The terminal width from which optional columns are shown. */
const WIDE = 100;

/** Returns lines that fit the screen. @param events the newest first */
export function renderScreen(view: WatchView, events: readonly PastEvent[], screen: Screen): string[] {
  const { title, width, height, colors, now } = screen;
  const blocks = view.sections.map((rows) => rows.map((row) => renderRow(row, screen)));
  if (view.nodes.length > 0) blocks.push(renderTable(view, screen));
  const lines = blocks.flatMap((block) => ['', ...block]);
  // The title and the footer take three lines. Events fill the rest, and do not count as hidden.
  const room = Math.max(0, height - 3);
  const hidden = lines.length - room;
  if (events.length > 0) lines.push('', colors.dim('what changed'), ...events.map((each) => renderEvent(each, screen)));
  const footer = `${hidden > 0 ? `${hidden} more lines · ` : ''}${formatClock(now)} UTC · q quits`;
  return [colors.bold(shorten(title, width - 1)), ...lines.slice(0, room), '', colors.dim(footer)];
}

function paint(text: string, severity: WatchText['severity'], colors: Colors): string {
  return severity === undefined
    ? text
    : { good: colors.green, warning: colors.yellow, bad: colors.red }[severity](text);
}

function renderRow({ label, text, severity }: WatchRow, { width, colors }: Screen): string {
  const head = label === undefined ? '' : shorten(label, LABEL_WIDTH - 1).padEnd(LABEL_WIDTH);
  return colors.dim(head) + paint(shorten(text, width - head.length - 1), severity, colors);
}

function renderEvent({ at, text, severity }: PastEvent, screen: Screen): string {
  const seconds = Math.floor((screen.now - at) / 1000);
  const age = seconds > 0 ? durationLiteral(1000 * seconds) : '0s';
  return renderRow({ label: `${age} ago`, text, severity }, screen);
}

function renderTable({ columns, nodes }: WatchView, { width, colors }: Screen): string[] {
  const shown = [...columns.keys()].filter((place) => width >= WIDE || !columns[place]!.isOptional);
  const rows = [columns.map(({ head }): WatchText => ({ text: head })), ...nodes].map((cells) =>
    shown.map((place) => ({ ...cells[place], text: printableLine(cells[place]?.text ?? '') })),
  );
  const widths = shown.map((_, column) => Math.max(...rows.map((row) => row[column]!.text.length)));
  const gap = widths.reduce((sum, each) => sum + each + 2, -2) <= width ? '  ' : ' ';
  const [head, ...body] = rows.map((cells) => {
    let left = width;
    const parts = cells.map(({ text, severity }, column) => {
      const isRight = columns[shown[column]!]!.align === 'right';
      const padded = isRight ? text.padStart(widths[column]!) : text.padEnd(widths[column]!);
      // A long row is cut instead of wrapped, so that each node has one line.
      const cut = ((column === 0 ? '' : gap) + padded).slice(0, left);
      left -= cut.length;
      return paint(cut, severity, colors);
    });
    return parts.join('').trimEnd();
  });
  return [colors.dim(head!), ...body];
}
