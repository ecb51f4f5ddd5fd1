/** A bug that `gameday bench search` looks for. Paths are relative to the root of the repository. */

/** `tuning` and `unseen` are the set `seen`. `known` are those of `docs/known-bugs.md`. `new` is run only when the search is finished. */
export const HALVES = ['tuning', 'unseen', 'known', 'new'] as const;
export type Half = (typeof HALVES)[number];

/** The values of `--set`. */
export type Parameters = Readonly<Record<string, string>>;

/** How a bug shows. `text` is searched in the text of the finding; without it, any text will do. */
export type Symptom =
  /** A checker objects. Its name is that in `run.json`, such as `durability` or `linearizability`. */
  | { readonly checker: string; readonly text?: RegExp }
  /** A node ends by itself or is not ready again. The text has how it ended, and the cause from its log. */
  | { readonly crash: RegExp };

export interface Bug {
  /** Lower-case letters, digits and dashes. It is printed while the search is tuned, so it does not say what the bug is. */
  readonly id: string;
  readonly half: Half;
  readonly title: string;
  /** The report of this bug or, if it is planted, of a real one of its kind. */
  readonly link: string;
  /** The older search takes its own file at this path, if it has one. */
  readonly manifest: string;
  readonly affected: Parameters;
  readonly mended: Parameters;
  /** The value of `--nodes`. Without it, the search chooses. */
  readonly nodes?: number;
  /** A scenario that fails with `affected` and passes with `mended`. The search never sees it. */
  readonly scenario: string;
  /** A finding is taken for this bug, and not for another of the same release, if it has one of these. */
  readonly symptoms: readonly Symptom[];
}
