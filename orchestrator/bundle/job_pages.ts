/** The pages that list the results of a CI job: `index.html` for the artifact, `summary.md` for the job, `comment.md` for the pull request. */
import { escapeMarkup } from '../../basics/markup.ts';
import { formatDuration } from '../model/duration.ts';
import { type Block, badge, type Cell, type Mark, PAGE, present, type ResultDocument } from '../print/document.ts';
import { printMarkdown } from '../print/markdown.ts';
import { loadAssets } from '../print/page/frame.ts';
import { printPage } from '../print/page/page.ts';
import { gravest } from '../report/index.ts';

/** An entry of `results.json`, which `ci/summary.mjs` writes. */
interface Entry {
  readonly kind: 'run' | 'drill' | 'gate' | 'command';
  /** The scenario's id, the alert of a drill, or the system of a gate. */
  readonly name: string;
  readonly result: 'fail' | 'error' | 'inconclusive' | 'expected' | 'pass' | 'skipped';
  /** Absent in the file of an earlier release. */
  readonly outcome?: Mark;
  /** The headline. */
  readonly reason?: string;
  /** Its folder in the artifact, and the name of the best report there. */
  readonly folder?: string;
  readonly report?: string;
  readonly title?: string;
  readonly seconds?: number;
  /** The command that repeats the run. */
  readonly repeat?: string;
  /** With the first result of a command that has an overview: its Markdown, and the link to its page. */
  readonly overview?: string;
  readonly overviewLink?: { readonly text: string; readonly href: string };
  /** Whether the folder has the stored series. */
  readonly hasData?: boolean;
}

/** Returns the text of an entry's `report.md`. */
type ReportOf = (entry: Entry) => string | undefined;

/** GitHub drops the summary of a step that is larger than 1 MiB, and a step may call gameday.sh twice. */
const SUMMARY_BYTES_MAX = 450_000;
/** A comment has at most 65,536 characters. */
const COMMENT_BYTES_MAX = 60_000;
const PASSED_RUNS = '<!-- gameday: passed runs -->';
const ADVICE =
  'Run the open and recheck commands in this folder: they need nothing else. For an untrusted pull request, run them from outside this folder and pass the path of the run. To repeat a run, use your checkout.';

const isFine = ({ result }: Entry) => result === 'pass' || result === 'skipped';

/** @param entries in the order in which they are shown */
function jobResult(entries: readonly Entry[]): ResultDocument {
  const counts = [...Map.groupBy(entries, ({ result }) => result)].map(([word, { length }]) => `${length} ${word}`);
  const links = entries.flatMap(({ overviewLink }) => (overviewLink ? { label: 'Overview', text: overviewLink } : []));
  const blocks = present<Block>([
    { kind: 'rows', rows: links, formats: PAGE },
    { kind: 'table', columns: ['result', 'name', 'what it found'], rows: entries.map(cellsOf) },
    entries.some(({ hasData }) => hasData) && { kind: 'text', look: 'note', text: ADVICE, formats: PAGE },
  ]);
  return {
    id: 'gameday.sh',
    title: 'Results of this job',
    outcome: gravest(entries.map(({ outcome = 'none' }) => outcome)),
    headline: counts.join(', ') || 'no results',
    top: [{ kind: 'group', look: 'plain', blocks }],
    sections: [],
  };
}

function cellsOf(entry: Entry): Cell[] {
  const { kind, name, result, outcome = 'none', reason = '', folder, report, title, seconds, repeat, hasData } = entry;
  const href = report && `./${encodeURIComponent(folder!)}/${report}`;
  const commands = present([
    !!repeat && (['repeat', repeat] as const),
    ...['open', 'recheck'].map((word) => hasData && ([word, `gameday ${word} ${folder}`] as const)),
  ]);
  const more = present<Block>([
    !!title && { kind: 'text', look: 'note', text: `${title} · ${formatDuration(1000 * (seconds ?? 0))}` },
    !isFine(entry) && {
      kind: 'rows',
      rows: commands.map(([label, text]) => ({ label, text: { text, look: 'code' } })),
    },
  ]);
  const text = kind === 'run' || kind === 'command' ? name : `${kind} ${name}`;
  return [badge(outcome, result), { text, href }, { cell: reason, more }];
}

/** Its links are relative. */
export async function indexPage(entries: readonly Entry[]): Promise<string> {
  return printPage(jobResult(entries), await loadAssets());
}

/** The first line names the worst result, and the reports of runs that passed follow a mark: `comment.sh` reads both. */
export function summaryPage(entries: readonly Entry[], reportOf: ReportOf, bytesMax = SUMMARY_BYTES_MAX): string {
  // The report of a drill is about its scenario, not about its alert. A gate has one report for all systems.
  const reported = entries.filter(({ kind }) => kind !== 'drill');
  const isShown = (entry: Entry) => entry.kind === 'gate' || !isFine(entry);
  // A comment is cut at its end, so the short tables go before the reports of runs.
  const tables = entries.map((entry) => (entry.kind === 'gate' ? reportOf(entry) : entry.overview));
  const shown = present([...new Set([...tables, ...reported.filter(isShown).map(reportOf)])]);
  const folded = reported
    .filter((entry) => !isShown(entry) && reportOf(entry) !== undefined)
    .map(
      (entry) =>
        `<details><summary>The report of ${escapeMarkup(entry.name)}</summary>\n\n${reportOf(entry)}\n</details>`,
    );
  const parts = [
    `<!-- gameday: ${entries[0]?.result ?? 'skipped'} -->`,
    // A single report begins with all that the list would say.
    ...(entries.length === 1 && shown.length === 1 ? [] : [printMarkdown(jobResult(entries))]),
    ...shown,
    PASSED_RUNS,
    ...folded,
  ];
  let bytes = 0;
  const fitting = parts.filter((part) => {
    bytes += Buffer.byteLength(part);
    return bytes <= bytesMax;
  });
  const rest = fitting.length < parts.length ? ['The other reports are in the artifact.'] : [];
  return `${[...fitting, ...rest].join('\n\n')}\n\n`;
}

/** Returns the summary without the reports of runs that passed. */
export function commentPage(entries: readonly Entry[], reportOf: ReportOf): string {
  return summaryPage(entries, reportOf, COMMENT_BYTES_MAX).split(PASSED_RUNS)[0]!;
}
