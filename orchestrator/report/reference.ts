/** The JSON file that a manifest names in `files.reference`: published figures, which the report shows next to those of a run. */
import { readFile } from 'node:fs/promises';

export interface Reference {
  /** The system or project that published the figures. */
  readonly source?: string;
  /** Whether the source measured the figures, or only expects to stay within them. Without it, the report claims neither. */
  readonly kind?: 'measurements' | 'limits';
  /** Sentences on how the figures were obtained, such as date, machine and versions. */
  readonly note?: string;
  readonly rows: readonly ReferenceRow[];
}

export interface ReferenceRow {
  readonly test: string;
  /** The title of the dashboard panel that has the run's figure. Without it, the row shows only whether its alerts stayed silent. */
  readonly panel?: string;
  /** The name of the scenario's objective that is the run's target. */
  readonly objective?: string;
  /** The target in words, in place of an objective. */
  readonly target?: string;
  /** The alerts that judge the row. All must stay silent. */
  readonly alerts: readonly string[];
  /** The published figure in the unit of the panel, or a word. */
  readonly documented: number | string;
  /** The sign before a figure that is a limit: `<` for an upper one, `≥` for a lower one. */
  readonly bound?: '<' | '≥';
}

/** Reads the published figures. It rejects if the file cannot be read, or is not JSON. */
export async function loadReference(file: string | undefined): Promise<Reference | null> {
  if (file === undefined) return null;
  return JSON.parse(await readFile(file, 'utf8')) as Reference;
}
