// The pages that list the results of a CI job: index.html for the artifact, summary.md for the job, comment.md for the pull request.

/**
 * @typedef {object} Result
 * @property {'run' | 'drill' | 'gate' | 'command'} kind
 * @property {string} name the scenario's id, the alert of a drill, or the system of a gate
 * @property {keyof typeof SYMBOLS} result
 * @property {string} [reason]
 * @property {string} [folder] in the artifact
 * @property {string} [report] the name of the best report in that folder
 * @property {string} [title]
 * @property {number} [seconds]
 * @property {string} [repeat] the command that repeats the run
 * @property {string} [overview] with the first run of `--dependencies`: the table of all rows, in Markdown
 * @property {boolean} [hasData] whether the folder has the stored series
 */

const SYMBOLS = { fail: '✘', error: '✘', inconclusive: '?', expected: '!', pass: '✔', skipped: '–' };
const EMOJI = { fail: '❌', error: '❌', inconclusive: '⚠️', expected: '⚠️', pass: '✅', skipped: '⏭️' };
/** GitHub drops the summary of a step that is larger than 1 MiB, and a step may call gameday.sh twice. */
const SUMMARY_BYTES_MAX = 450_000;
/** A comment has at most 65,536 characters. */
const COMMENT_BYTES_MAX = 60_000;
const PASSED_RUNS = '<!-- gameday: passed runs -->';

const isFine = ({ result }) => result === 'pass' || result === 'skipped';

/** `1 fail, 2 pass` */
function countsText(results) {
  const kinds = [...new Set(results.map(({ result }) => result))];
  const counts = kinds.map((kind) => `${results.filter(({ result }) => result === kind).length} ${kind}`);
  return counts.join(', ') || 'no results';
}

const STYLE = `
:root { color-scheme: light dark; --muted: light-dark(#566070, #9aa6b6); --border: light-dark(#d5dae2, #303947); }
body { max-width: 72rem; margin: 0 auto; padding: 1rem; font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere;
  background: light-dark(#f6f7f9, #0e1116); color: light-dark(#16191f, #e8ebf0); }
h1 { font-size: 1.4rem; margin: 0.5rem 0; }
h2 { font-size: 1rem; margin: 0; }
p { margin: 0.2rem 0; }
a { color: light-dark(#0b57c2, #7cb3ff); }
ol { padding: 0; list-style: none; }
li { --result: light-dark(#8a5300, #f2b84b); margin-bottom: 0.5rem; padding: 0.6rem 1rem; border: 1px solid var(--border);
  border-left: 4px solid var(--result); border-radius: 8px; background: light-dark(#fff, #161b22); }
.fail, .error { --result: light-dark(#b3161c, #ff7b78); }
.pass { --result: light-dark(#11713a, #58d68d); }
.skipped { --result: var(--muted); }
h2 b { color: var(--result); margin-right: 0.5rem; }
h2 span, dt, .note { color: var(--muted); font-weight: 400; font-size: 0.9rem; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 0 1rem; margin: 0.4rem 0 0; }
dd { margin: 0; }
code { font: 12.5px ui-monospace, Menlo, monospace; user-select: all; }
`;

function escaped(text) {
  return String(text).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

function commands({ folder, repeat, hasData }) {
  const rows = [
    ...(repeat ? [['repeat', repeat]] : []),
    ...(hasData ? ['open', 'recheck'].map((name) => [name, `gameday ${name} ${folder}`]) : []),
  ];
  const items = rows.map(([name, command]) => `<dt>${name}</dt><dd><code>${escaped(command)}</code></dd>`);
  return rows.length === 0 ? '' : `<dl>${items.join('')}</dl>`;
}

function item(entry) {
  const { kind, name, result, reason, folder, report, title, seconds } = entry;
  const text = escaped(kind === 'run' || kind === 'command' ? name : `${kind} ${name}`);
  const link = report ? `<a href="${escaped(`./${encodeURIComponent(folder)}/${report}`)}">${text}</a>` : text;
  const facts = [title, seconds && (seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`)];
  return `<li class="${escaped(result)}"><h2><b>${SYMBOLS[result]} ${escaped(result.toUpperCase())}</b> ${link} <span>${escaped(facts.filter(Boolean).join(' · '))}</span></h2>
${reason ? `<p>${escaped(reason)}</p>` : ''}${isFine(entry) ? '' : commands(entry)}</li>`;
}

/**
 * A page without a script, whose links are relative.
 * @param {Result[]} results in the order in which they are shown
 */
export function indexPage(results) {
  const title = `${SYMBOLS[results[0]?.result] ?? '–'} Gameday: ${escaped(countsText(results))}`;
  const note = results.some(({ hasData }) => hasData)
    ? '<p class="note">Run the open and recheck commands in this folder: they need nothing else. For an untrusted pull request, run them from outside this folder and pass the path of the run. To repeat a run, use your checkout.</p>'
    : '';
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${title}</title><style>${STYLE}</style></head>
<body><h1>${title}</h1>
<ol>${results.map(item).join('\n')}</ol>${note}
</body></html>
`;
}

/** Text as it is written: a code span is no Markdown, and mentions nobody. */
function asCode(text) {
  return `\`${text.replaceAll('`', "'")}\``;
}

/**
 * The first line names the worst result, and the reports of runs that passed follow a mark: `comment.sh` reads both.
 * @param {Result[]} results in the order in which they are shown
 * @param {(result: Result) => string | undefined} reportOf the text of a result's report.md
 */
export function summaryPage(results, reportOf, bytesMax = SUMMARY_BYTES_MAX) {
  const list = results.map(({ name, result, reason }) => {
    return `- ${EMOJI[result]} ${result} ${asCode(name)}${reason ? `: ${asCode(reason)}` : ''}`;
  });
  // The report of a drill is about its scenario, not about its alert. A gate has one report for all systems.
  const reported = results.filter(({ kind }) => kind !== 'drill');
  const isShown = (entry) => entry.kind === 'gate' || !isFine(entry);
  // A comment is cut at its end, so the short tables go before the reports of runs.
  const tables = results.map((entry) => (entry.kind === 'gate' ? reportOf(entry) : entry.overview));
  const shown = [...new Set([...tables, ...reported.filter(isShown).map(reportOf)])].filter(Boolean);
  const folded = reported
    .filter((entry) => !isShown(entry) && reportOf(entry) !== undefined)
    .map(
      (entry) => `<details><summary>The report of ${escaped(entry.name)}</summary>\n\n${reportOf(entry)}\n</details>`,
    );
  const parts = [
    `<!-- gameday: ${results[0]?.result ?? 'skipped'} -->`,
    // A single report begins with all that the list would say.
    ...(results.length === 1 && shown.length === 1 ? [] : [`**${countsText(results)}**\n\n${list.join('\n')}`]),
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

/** The summary without the reports of runs that passed. */
export function commentPage(results, reportOf) {
  return summaryPage(results, reportOf, COMMENT_BYTES_MAX).split(PASSED_RUNS)[0];
}
