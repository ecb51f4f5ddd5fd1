/** The CLI's output: results go to stdout, progress and errors to stderr. */
import { printableLine } from '../../../basics/printable.ts';
import { type Colors, createColors, type OutputStream, TextStream } from '../../../basics/text_stream.ts';
import { wrap } from '../../../basics/wrap.ts';

export type { Colors };

export const resultPaints = ({ green, red, yellow }: Colors) => ({ pass: green, fail: red, inconclusive: yellow });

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

/** Makes one line of a text without colour, and cuts it at the width, with an ellipsis. */
export function shorten(text: string, width: number): string {
  const line = printableLine(text);
  return line.length <= width ? line : `${line.slice(0, Math.max(0, width - 1))}…`;
}

type Paint = (cell: string, column: number, row: number) => string;

/** Formats left-aligned columns, two spaces apart. The cells must have no colour: `paint` adds it after the padding. */
export function columns(cellsOfRows: readonly (readonly string[])[], paint: Paint = (cell) => cell): string {
  // A cell from a node's answer may be missing, or no string.
  const rows = cellsOfRows.map((cells) => cells.map((cell) => printableLine(String(cell ?? ''))));
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  return rows
    .map((cells, row) =>
      cells
        .map((cell, column) =>
          paint(column === cells.length - 1 ? cell : cell.padEnd(widths[column] ?? 0), column, row),
        )
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** As `columns`, with a dim first row. `paint` gets the other rows. */
export function headedColumns(rows: readonly (readonly string[])[], colors: Colors, paint?: Paint): string {
  return columns(rows, (cell, column, row) => (row === 0 ? colors.dim(cell) : (paint?.(cell, column, row) ?? cell)));
}

/** Formats each row as a dim label, and a text that is wrapped beside it. */
export function labelledLines(
  rows: readonly (readonly [label: string, text: string])[],
  labelWidth: number,
  { width, colors }: { readonly width: number; readonly colors: Colors },
): string[] {
  return rows.map(([label, text]) => {
    const lines = wrap(printableLine(text), width - labelWidth, 0);
    return colors.dim(label.padEnd(labelWidth)) + lines.replaceAll('\n', `\n${' '.repeat(labelWidth)}`);
  });
}
