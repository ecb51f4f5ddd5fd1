/** The sizes at which `gameday bench growth` measures. */

export interface Size {
  readonly nodes: number;
  /** Of each node. */
  readonly series: number;
  /** The system's own alerts, which come on top of the shared ones. */
  readonly rules: number;
  /** Of the load, in seconds. */
  readonly length: number;
}

export type Direction = keyof Size;

export const USUAL: Size = { nodes: 5, series: 200, rules: 20, length: 10 };
export const DIRECTIONS = Object.keys(USUAL) as Direction[];
export const FACTOR = 10;
/** Judge and report get a run that is so many times as long as the one that was waited for. */
export const LENGTHENING = 12;

export function grown(size: Size, direction: Direction): Size {
  return { ...size, [direction]: size[direction] * FACTOR };
}
