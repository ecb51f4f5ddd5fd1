/** The last section of the report: the run's environment, and the commands to type next. */

import { html, type Markup } from '../../../basics/markup.ts';
import { formatInstant } from '../../model/format.ts';
import type { NodeRecord, RemoteWriteRecord, RunRecord } from '../../model/record.ts';
import { kubernetesFacts, repeatCommand } from '../../model/repetition.ts';
import { type ReportInput, startedFromText } from '../input.ts';
import { environmentFacts, setupFacts } from '../setup_facts.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';

function copyText({ url, sent, missing, reason }: RemoteWriteRecord): string {
  return `${sent} samples sent to ${url} with the label run_id${missing === 0 ? '' : `; ${missing} are missing: ${reason}`}`;
}

function nodeFact({ index, url, pid, log }: NodeRecord): readonly [string, string] {
  return [`Node ${index}`, pid === undefined ? `${url}, not a local process` : `${url}, process ${pid}, log ${log}`];
}

export function renderEnvironment({ record, program = 'gameday' }: ReportInput): Markup {
  const again = repeatCommand(record, program);
  const facts: (readonly [string, string])[] = [
    ['Run', record.id],
    ['Scenario file', record.scenarioPath],
    ...setupFacts(record),
    ...environmentFacts(record),
    ...(record.startedFrom === undefined ? [] : [['Nodes', startedFromText(record) || ''] as const]),
    ['Backend', record.backend],
    ...(backendFactsOf(record) ?? record.nodes.map(nodeFact)),
    ...(record.release === undefined ? [] : [['Release', record.release] as const]),
    ...(record.limits ?? []).map((limit) => ['Note', limit] as const),
    ...(record.remoteWrite === undefined ? [] : [['Remote write', copyText(record.remoteWrite)] as const]),
    ...(record.verdict === undefined ? [] : [['Judged', formatInstant(record.verdict.judgedAt)] as const]),
  ];
  const next = [
    ['Judge it again from the stored data', `${program} recheck ${record.id}`],
    ['Explore the stored metrics, in Grafana if it is available', `${program} open ${record.id}`],
    ...(again === undefined ? [] : [['Run it again with the same seed', again] as const]),
  ] as const;
  return renderSection(
    { id: 'environment', title: 'Environment', gist: 'versions, machine, nodes, and next steps' },
    html`<dl class="environment">${facts.map(([name, value]) => html`<dt>${name}</dt><dd>${renderSentence(value)}</dd>`)}</dl>
<h3>Next steps</h3><dl class="commands">${next.map(([what, command]) => html`<dt>${what}</dt><dd><code>${command}</code></dd>`)}</dl>`,
  );
}

function backendFactsOf({ backendFacts, kubernetes }: RunRecord): RunRecord['backendFacts'] {
  return backendFacts ?? (kubernetes && kubernetesFacts(kubernetes));
}
