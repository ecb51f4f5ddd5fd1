/**
 * The result of a command, as every format prints it. All figures and sentences are final here: a printer lays them out,
 * and leaves out what is not meant for its format. A document is plain JSON.
 */
import type { TitledAnomaly, Violation } from '../../checkers/index.ts';
import type { ChartData, PageData } from './page/data.ts';
import type { Timeline } from './timeline/lane.ts';
import type { Trend } from './trend.ts';

/** `none`: an interruption or an error came before the verdict. */
export type Outcome = 'pass' | 'fail' | 'inconclusive' | 'none';
/** `warning`: it passes, and still needs a look. */
export type Mark = Outcome | 'warning';

/** Each mark has its own symbol, so that readers need not rely on colour. */
export const OUTCOMES: Readonly<Record<Mark, Readonly<Record<'word' | 'symbol' | 'emoji', string>>>> = {
  pass: { word: 'PASS', symbol: '✔', emoji: '✅' },
  fail: { word: 'FAIL', symbol: '✘', emoji: '❌' },
  inconclusive: { word: 'INCONCLUSIVE', symbol: '?', emoji: '⚠️' },
  none: { word: 'NO VERDICT', symbol: '–', emoji: '⏹️' },
  warning: { word: 'PASS', symbol: '!', emoji: '⚠️' },
};

export interface ResultDocument extends Answer {
  readonly id: string;
  /** What was tested, such as the title of a scenario. */
  readonly title: string;
  /** The results that the verdict sums up, in a few words: `shop-load: 4 pass, 1 fail`. */
  readonly tally?: string | undefined;
  /** Short facts about the setup, such as the load and the time. */
  readonly facts?: readonly string[] | undefined;
  /** The main figures. Every format shows all of them. */
  readonly figures?: readonly Figure[] | undefined;
  /** Sentences that go with the figures. */
  readonly remarks?: readonly Row[] | undefined;
  /** What stands next to the verdict: below it in a report, and above it in a terminal, which is read from its end. */
  readonly top?: readonly Block[] | undefined;
  readonly sections: readonly Section[];
  /** Paths and commands to copy. */
  readonly steps?: readonly Step[] | undefined;
  /** Links to the pages that list this result. */
  readonly parents?: readonly Piece[] | undefined;
  /** The verdicts that it sums up and that have no result of their own: a gate's systems, or the alerts of the drills. */
  readonly parts?: readonly Part[] | undefined;
  /** The time axis that the charts share. */
  readonly axis?: Omit<PageData, 'charts'> | undefined;
  readonly tests?: TestSuite | undefined;
}

/** What a reader wants to know first. */
export interface Answer {
  /** Absent for a page that judges nothing, such as the history. */
  readonly outcome?: Mark | undefined;
  /** Stands in place of the outcome's word, as `NO FINDING` does for a search. */
  readonly word?: string | undefined;
  /** One sentence. */
  readonly headline: string;
  /** The rest of the gravest finding: what the clients saw, the cause, and who would be paged. */
  readonly story?: readonly Row[] | undefined;
  /** The other findings, the gravest first. */
  readonly findings?: readonly string[] | undefined;
}

export interface Part extends Pick<Answer, 'word' | 'headline'> {
  readonly name: string;
  readonly outcome: Mark;
  /** The id of the run whose report is about it. */
  readonly run?: string | undefined;
}

export interface Figure {
  readonly name: string;
  readonly value: string;
  /** A terminal prints the figures of a group on one line. */
  readonly group?: string | undefined;
  /** Words that follow the value, such as `(0 of 799 operations failed)`. */
  readonly note?: string | undefined;
  /** With `fail` or `warning`, `flag` says why. */
  readonly mark?: Mark | undefined;
  readonly flag?: string | undefined;
  readonly description?: string | undefined;
}

export interface Step extends Placed {
  readonly label: string;
  /** It is never wrapped. */
  readonly command: string;
}

/** The content of `junit.xml`. */
export interface TestSuite {
  readonly name: string;
  /** In epoch milliseconds. */
  readonly startedAt: number;
  readonly seconds: number;
  readonly host: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly cases: readonly TestCase[];
}

export interface TestCase {
  readonly name: string;
  readonly result: 'pass' | 'fail' | 'inconclusive' | 'not judged';
  readonly message: string;
  readonly seconds?: number | undefined;
  /** Follows the message in the body of a failure. */
  readonly details?: string | undefined;
}

export type Format = 'terminal' | 'markdown' | 'page';
export const TERMINAL: readonly Format[] = ['terminal'];
export const MARKDOWN: readonly Format[] = ['markdown'];
export const PAGE: readonly Format[] = ['page'];
export const REPORTS: readonly Format[] = ['markdown', 'page'];
export const TEXTS: readonly Format[] = ['terminal', 'markdown'];

export interface Placed {
  /** The formats that show it; all if absent. */
  readonly formats?: readonly Format[] | undefined;
}

/** Lets a builder write `condition && block` in a list. */
export type Optional<Item> = Item | false | null | undefined;

export function present<Item>(items: readonly Optional<Item>[]): Item[] {
  return items.filter((item): item is Item => item !== false && item !== null && item !== undefined);
}

export function shownIn<Item extends Placed>(format: Format, items: readonly Item[] = []): Item[] {
  return items.filter(({ formats }) => formats?.includes(format) ?? true);
}

/** Text of a user or a node stays text. In a sentence, which is all but a table's cell, the page draws `backticks` as code. */
export type Text = string | Piece | readonly (string | Piece)[];

export interface Piece {
  readonly text: string;
  readonly look?: 'code' | 'strong' | 'muted' | 'marked' | 'badge' | 'link' | undefined;
  /** Gives it the colour of this result. */
  readonly mark?: Mark | undefined;
  /** An anchor, or the relative path of another page. Markdown links only with the look `link`, since a comment has no files beside it. */
  readonly href?: string | undefined;
}

export function piecesOf(text: Text): Piece[] {
  return [text].flat().map((piece) => (typeof piece === 'string' ? { text: piece } : piece));
}

export function plainText(text: Text): string {
  return piecesOf(text)
    .map((piece) => piece.text)
    .join('');
}

/** A result as a symbol and a word in its colour: `✔ pass`. */
export function badge(mark: Mark, word = OUTCOMES[mark].word.toLowerCase()): Piece {
  return { text: `${OUTCOMES[mark].symbol} ${word}`.trimEnd(), look: 'badge', mark };
}

/** A text beside its label. A row with an empty label continues the one before it. */
export interface Row {
  readonly label: string;
  readonly text: Text;
  readonly mark?: Mark | undefined;
}

export interface Section extends Placed {
  /** Its anchor on the page. */
  readonly id: string;
  /** A terminal prints no line for an empty title. */
  readonly title: string;
  /** Its word in the page's navigation; absent if it has none. */
  readonly link?: string | undefined;
  /** What the page says while the section is folded. */
  readonly gist?: string | undefined;
  /** Set if it explains the verdict. The page folds the others. */
  readonly isOpen?: boolean | undefined;
  readonly blocks: readonly Block[];
}

export type Block = Placed &
  (
    | { readonly kind: 'text'; readonly text: Text; readonly look?: 'lead' | 'note' | 'notice' | 'error' | undefined }
    | { readonly kind: 'list'; readonly items: readonly (Text | ListItem)[] }
    /** With `isUnbroken` a terminal does not wrap them, since they are paths or commands. */
    | { readonly kind: 'rows'; readonly rows: readonly Row[]; readonly isUnbroken?: true }
    /** A line that a terminal ends with as many of the names as fit. */
    | { readonly kind: 'names'; readonly before: string; readonly names: readonly string[]; readonly after: string }
    | { readonly kind: 'code'; readonly text: Text }
    | { readonly kind: 'figures'; readonly figures: readonly Figure[] }
    | Table
    | Group
    | { readonly kind: 'log'; readonly lines: readonly LogLine[] }
    | { readonly kind: 'example'; readonly example: Violation | TitledAnomaly }
    | Trace
    /** A drawing that Gameday has made. Markdown shows its file. */
    | { readonly kind: 'picture'; readonly title: string; readonly file: string; readonly svg: string }
    // Only the page draws the rest.
    | Chart
    | Sketch
    | Trend
    | { readonly kind: 'timeline'; readonly timeline: Timeline }
    /** The key to the marks in the charts. */
    | { readonly kind: 'key'; readonly canUnfold: boolean }
    /** A button that zooms the charts to these epoch milliseconds. */
    | { readonly kind: 'zoom'; readonly from: number; readonly to: number }
    | { readonly kind: 'runbook'; readonly markdown: string }
    /** A diagram that GitHub and GitLab draw. Only Markdown has it. */
    | { readonly kind: 'mermaid'; readonly lines: readonly string[] }
  );

export interface ListItem {
  readonly text: Text;
  readonly items: readonly Text[];
}

export interface Table {
  readonly kind: 'table';
  readonly caption?: string | undefined;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /** `numbers`: all columns but the first are aligned right. `criteria`: the last column is prose, which a terminal cuts to fit. */
  readonly look?: 'numbers' | 'criteria' | undefined;
}

/** Only the page shows `more`, below the text. */
export type Cell = Text | { readonly cell: Text; readonly more: readonly Block[] };

export function textOfCell(cell: Cell): Text {
  return typeof cell === 'object' && 'cell' in cell ? cell.cell : cell;
}

export interface Group {
  readonly kind: 'group';
  /**
   * - `fold`: its title opens it. A `row` of a dashboard is a larger fold, and an `aside` a smaller one.
   * - `box` and `card`: it has a frame, and in a card the blocks stand side by side.
   * - `grid` and `strip`: charts side by side, in a strip low ones.
   */
  readonly look: 'plain' | 'fold' | 'row' | 'aside' | 'box' | 'card' | 'grid' | 'strip';
  readonly id?: string | undefined;
  readonly title?: Text | undefined;
  readonly gist?: string | undefined;
  readonly isOpen?: boolean | undefined;
  readonly mark?: Mark | undefined;
  readonly blocks: readonly Block[];
}

export interface LogLine {
  readonly time: string;
  readonly source: string;
  readonly text: string;
  /** Says how many lines are like it. */
  readonly similar: string;
  /** Where the page finds it: milliseconds since the start of the load, the log, and the number of the line. */
  readonly place: { readonly at: number; readonly file: string; readonly line: number };
}

export interface Chart {
  readonly kind: 'chart';
  /** Unique in the document. */
  readonly id: string;
  readonly title: Text;
  readonly description?: string | undefined;
  /** Absent if there is nothing to draw. */
  readonly data?: ChartData | undefined;
  /** What stands below it, such as errors and queries. */
  readonly blocks?: readonly Block[] | undefined;
}

/** A sentence with a small chart that needs no script. Positions are percent of its width and height. */
export interface Sketch {
  readonly kind: 'sketch';
  readonly text: string;
  /** The name of the signal. */
  readonly title: string;
  readonly when: string;
  /** Absent if there are too few values. */
  readonly drawing?: {
    readonly points: readonly (readonly [x: number, y: number | null])[];
    readonly shades: readonly { readonly kind: 'seen' | 'fault'; readonly x: number; readonly width: number }[];
    readonly values: readonly [top: string, bottom: string];
    readonly times: readonly [first: string, last: string];
  };
}

/** A trace as a waterfall. */
export interface Trace {
  readonly kind: 'trace';
  readonly title: string;
  readonly isOpen: boolean;
  readonly lengthMs: number;
  /** Says which span took most time. */
  readonly summary: string | undefined;
  readonly spans: readonly TraceSpan[];
  readonly notes: readonly string[];
}

export interface TraceSpan {
  readonly source: string;
  readonly name: string;
  readonly depth: number;
  readonly took: string;
  /** Its position in the trace, from 0 to 1. */
  readonly left: number;
  readonly right: number;
  readonly error: string | undefined;
  readonly isSlow: boolean;
}
