/** The table of faults, with the outage and the recovery of each. */

import { type Content, html, type Markup } from '../../../basics/markup.ts';
import { askedClauses } from '../../model/asked.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatClock, formatOffset } from '../../model/format.ts';
import { describeFaultRecord, type FaultRecord } from '../../model/record.ts';
import { clientsText, outagesOf, readyAfterText, slowestRecoveryText } from '../../model/recovery.ts';
import { loadStart, outcomeOf, type ReportInput, reportWindow, spanText } from '../input.ts';
import { type ListedFault, listedFaults } from '../listed_faults.ts';
import { renderSection } from './section.ts';
import { renderTable } from './table.ts';

const COLUMNS = ['Fault', 'What', 'Injected', 'Healed', 'Clients', 'All nodes ready', 'Ready before → after'];
const CAPTION = 'An outage is a period in which all requests, or all requests of one kind, went unserved.';
const ZOOM_MARGIN_MS = 5000;
/** More faults than this are folded away in a run that passed. */
const FAULTS_OPEN = 3;

/** Renders nothing if the run has no faults. */
export function renderRecoveries(input: ReportInput): Markup | false {
  const rows = listedFaults(input.record.faults).map((fault) => row(fault, input));
  if (rows.length === 0) return false;
  const gist = slowestRecoveryText(input.record.faults.filter(({ injectedAt }) => injectedAt !== undefined));
  const isOpen = outcomeOf(input.record) !== 'pass' || rows.length <= FAULTS_OPEN;
  return renderSection(
    { id: 'faults', title: 'Faults and recoveries', gist, isOpen },
    renderTable(COLUMNS, rows, CAPTION),
  );
}

function row({ name, fault }: ListedFault, input: ReportInput): Content[] {
  const { injectedAt, healedAt, lateMs, impact, healthBefore = '–', healthAfter = '–', error } = fault;
  const origin = loadStart(input.record);
  const at = (time: number | undefined) =>
    time === undefined ? '–' : html`${formatOffset(time - origin)} <span class="labels">${formatClock(time)}</span>`;
  const outages = (impact?.outages ?? []).map((outage) => spanText(outage, origin)).join(', ');
  const health = healthBefore === '–' && healthAfter === '–' ? '–' : `${healthBefore} → ${healthAfter}`;
  return [
    html`${name}${zoomButton(fault, input)}`,
    html`${describeFaultRecord(fault)}${askedClauses(fault.asked ?? []).map((text) => html`<p class="summary">${text}</p>`)}`,
    html`${injectedAt === undefined ? 'never' : at(injectedAt)}${lateMs !== undefined && ` (${formatDuration(lateMs)} late)`}`,
    fault.isPermanent ? 'never' : at(healedAt),
    html`${clientsText(fault) ?? '–'}${outages !== '' && html`<p class="summary">${outages}</p>`}`,
    readyAfterText(fault, input.record.faults) ?? '–',
    html`${health}${error !== undefined && html`<p class="error">${error}</p>`}`,
  ];
}

function zoomButton(fault: FaultRecord, { record, panels }: ReportInput): Markup | false {
  const { injectedAt, healedAt = reportWindow(record).to, recoveredAt = healedAt } = fault;
  if (panels === null || injectedAt === undefined) return false;
  const to = Math.max(recoveredAt, outagesOf(fault).at(-1)?.to ?? 0);
  return html` <button type="button" class="zoom" data-from="${injectedAt - ZOOM_MARGIN_MS}" data-to="${to + ZOOM_MARGIN_MS}">zoom charts</button>`;
}
