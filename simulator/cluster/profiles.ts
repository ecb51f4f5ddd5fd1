/** Network profiles: the locations of machines and the round-trip times between them. */

/** Machines are spread over the places in turn. */
export interface NetworkProfile {
  readonly name: string;
  readonly places: readonly string[];
  readonly roundTripMs: readonly (readonly number[])[];
}

/** The round-trip time within one place, unless a matrix gives another. */
const NEAR_MS = 0.09;
const ROUND_TRIP_MS_MAX = 10_000;

/** Average round trips in IBM Cloud from 27 July to 25 August 2024: github.com/ibm-cloud-docs/vpc, `_include-segments/network-latency.md`. */
const MATRICES = {
  zone: `,Dallas 1
    Dallas 1,0.09`,
  region: `,Dallas 1,Dallas 2,Dallas 3
    Dallas 1,,2.03,2.2
    Dallas 2,,,2.18
    Dallas 3`,
  'multi-region': `,Dallas,Toronto,Washington,Frankfurt,London,Madrid,Osaka,Sydney,Tokyo,São Paulo
    Dallas,,34,31,123,113,119,150,186,143,146
    Toronto,34,,19,93,82,108,168,215,162,129
    Washington,31,19,,91,75,87,172,214,164,118
    Frankfurt,123,93,91,,13,29,232,250,233,198
    London,113,83,75,13,,27,244,261,243,188
    Madrid,122,106,88,29,27,,257,275,258,209
    Osaka,150,169,172,231,243,257,,122,9,293
    Sydney,186,214,214,249,261,275,122,,115,328
    Tokyo,143,162,166,233,244,256,9,115,,284
    São Paulo,144,128,119,196,187,208,291,328,283,`,
};

export const PROFILES: ReadonlyMap<string, NetworkProfile> = new Map(
  Object.entries(MATRICES).map(([name, text]) => [name, parseMatrix(name, text) as NetworkProfile]),
);

/**
 * A table of round trips in milliseconds, as a spreadsheet exports it: the places in the first row and the first column. One direction of a pair is enough.
 * @returns the profile, or what is wrong with the table
 */
export function parseMatrix(name: string, text: string): NetworkProfile | string {
  const lines = text.split(/\r\n?|\n/).filter((line) => /[^\s,;]/.test(line) && !/^\s*(#|sep=)/.test(line));
  const separator = ['\t', ';'].find((each) => lines[0]?.includes(each)) ?? ',';
  const [head = [], ...rows] = lines.map((line) => cellsOf(line, separator));
  // The corner may be left out, and a row may end with a separator.
  const places = head.slice(rows.some(([from]) => from === head[0]) ? 0 : 1).filter((place) => place !== '');
  if (places.length === 0 || rows.length === 0)
    return 'expected a table with the places in the first row and the first column';
  const twice = places.find((place, column) => places.indexOf(place) < column);
  if (twice !== undefined) return `"${twice}" has two columns`;
  const given = new Map<string, number>();
  for (const [from = '', ...cells] of rows) {
    if (!places.includes(from)) return `"${from}" has a row, but no column`;
    for (const [column, cell] of cells.entries()) {
      if (/^(|[-–—]|n\/?a)$/i.test(cell)) continue;
      // With commas between the cells, one before three digits separates thousands.
      const isThousands = separator === ',' && /,\d{3}(?!\d)/.test(cell);
      const ms = Number(cell.replace(/\s*ms$/, '').replace(',', isThousands ? '' : '.'));
      if (column >= places.length) return `the row "${from}" has more values than there are places`;
      if (!(ms >= 0 && ms <= ROUND_TRIP_MS_MAX))
        return `from ${from} to ${places[column]} is "${cell}": expected 0 to ${ROUND_TRIP_MS_MAX} milliseconds`;
      given.set(`${from}\n${places[column]}`, ms);
    }
  }
  const between = (a: string, b: string) =>
    given.get(`${a}\n${b}`) ?? given.get(`${b}\n${a}`) ?? (a === b ? NEAR_MS : undefined);
  const holes = places.flatMap((a, i) =>
    places.slice(i).flatMap((b) => (between(a, b) === undefined ? [`${a} and ${b}`] : [])),
  );
  if (holes.length > 0)
    return `there is no round trip between ${holes[0]}${holes.length > 1 ? `, nor for ${holes.length - 1} more pair${holes.length > 2 ? 's' : ''}` : ''}`;
  return { name, places, roundTripMs: places.map((a) => places.map((b) => between(a, b)!)) };
}

function cellsOf(line: string, separator: string): string[] {
  const outsideQuotes = new RegExp(`${separator}(?=(?:[^"]*"[^"]*")*[^"]*$)`);
  return line.split(outsideQuotes).map((cell) => cell.trim().replace(/^"(.*)"$/, '$1'));
}
