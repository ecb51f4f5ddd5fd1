/** Lays out lines and tables for a terminal. */
import { printableLine } from '../../basics/printable.ts';
import type { Colors } from '../../basics/text_stream.ts';
import { wrap } from '../../basics/wrap.ts';

export const resultPaints = ({ green, red, yellow }: Colors) => ({ pass: green, fail: red, inconclusive: yellow });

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
