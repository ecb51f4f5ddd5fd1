/** The faults of a run: the outage and the recovery of each, and the alerts that would fire if it lasted. */
import { counted } from '../../../basics/counted.ts';
import { askedClauses } from '../../model/asked.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatClock, formatOffset } from '../../model/format.ts';
import { memberLabels } from '../../model/members.ts';
import { describeFaultRecord, type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import {
  clientsText,
  isWait,
  outagesOf,
  readyAfterText,
  recoveryOf,
  recoveryText,
  slowestRecovery,
  slowestRecoveryText,
} from '../../model/recovery.ts';
import type { AlertIfFaultLasted } from '../../model/verdict.ts';
import {
  type Block,
  type Cell,
  MARKDOWN,
  PAGE,
  present,
  REPORTS,
  type Row,
  type Section,
} from '../../print/document.ts';
import { loadStart, outcomeOf, type ReportInput, reportWindow, spanText } from '../input.ts';
import { type ListedFault, listedFaults } from '../listed_faults.ts';
import { alertsIfLasting } from '../story/paging.ts';

const COLUMNS = ['Fault', 'What', 'Injected', 'Healed', 'Clients', 'All nodes ready', 'Ready before → after'];
const CAPTION = 'An outage is a period in which all requests, or all requests of one kind, went unserved.';
const ZOOM_MARGIN_MS = 5000;
/** More faults than this are folded away in a run that passed. */
const FAULTS_OPEN = 3;

const injectedFaults = ({ faults }: RunRecord) => faults.filter(({ injectedAt }) => injectedAt !== undefined);

/** Says when faults were in force, and how the system came back. */
export function faultRemarks(record: RunRecord): Row[] {
  const injected = injectedFaults(record);
  const [first] = injected;
  if (first === undefined) return [];
  const from = Math.min(...injected.map(({ injectedAt }) => injectedAt!));
  const to = Math.max(...injected.map(({ injectedAt, healedAt, undoneAt }) => healedAt ?? undoneAt ?? injectedAt!));
  const when = spanText({ from, to }, loadStart(record));
  const recovery = { label: 'Recovery', text: slowestRecoveryText(injected)! };
  if (injected.length === 1)
    return [
      { label: 'Fault', text: `${when}  ${injectionName(first)}: ${describeFaultRecord(first, memberLabels(record))}` },
      recovery,
    ];
  const kinds = [...new Set(injected.map(({ kind }) => kind))].join(', ');
  const text = `${when}  ${counted(injected.length, 'injection')}: ${kinds}`;
  return [{ label: 'Faults', text }, recovery, ...longestOutage(injected)];
}

/** Names the longest outage, unless it is that of the slowest recovery. */
function longestOutage(faults: readonly FaultRecord[]): Row[] {
  const slowest = slowestRecovery(faults)?.fault;
  if (slowest === undefined || faults.some(({ notBack }) => notBack?.result === 'fail')) return [];
  const outageMs = (fault: FaultRecord) => (fault.impact && recoveryOf(fault, faults).outageMs) ?? 0;
  const longest = faults.reduce((worst, fault) => (outageMs(fault) > outageMs(worst) ? fault : worst), slowest);
  const label = longest.impact?.outages.every((each) => isWait(each, longest)) ? 'Longest wait' : 'Worst outage';
  return longest === slowest ? [] : [{ label, text: `${injectionName(longest)}: ${clientsText(longest)}` }];
}

export function faultsSection(input: ReportInput): Section | false {
  const { record } = input;
  const listed = listedFaults(record.faults);
  return (
    listed.length > 0 && {
      id: 'faults',
      title: 'Faults and recoveries',
      link: 'Recoveries',
      gist: slowestRecoveryText(injectedFaults(record)),
      isOpen: outcomeOf(record) !== 'pass' || listed.length <= FAULTS_OPEN,
      formats: REPORTS,
      blocks: [
        {
          kind: 'table',
          caption: CAPTION,
          columns: COLUMNS,
          rows: listed.map((each) => row(each, input)),
          formats: PAGE,
        },
        { kind: 'list', items: listed.map((each) => sentence(each, record)), formats: MARKDOWN },
      ],
    }
  );
}

function sentence({ name, fault }: ListedFault, record: RunRecord): string {
  const { injectedAt, isPermanent, error } = fault;
  const what = `${name}: ${describeFaultRecord({ ...fault, isPermanent: undefined }, memberLabels(record))}`;
  if (injectedAt === undefined) return `${what} was not injected${error === undefined ? '' : `: ${error}`}`;
  const when = `${formatOffset(injectedAt - loadStart(record))}${isPermanent ? ', never healed' : ''}`;
  return `${what} at ${when}; ${recoveryText(fault, record.faults)}`;
}

function row({ name, fault }: ListedFault, { record, panels }: ReportInput): Cell[] {
  const { injectedAt, healedAt, lateMs, impact, healthBefore = '–', healthAfter = '–', error } = fault;
  const origin = loadStart(record);
  const labels = memberLabels(record);
  const note = (text: string): Block => ({ kind: 'text', look: 'note', text });
  const at = (time: number, after = ''): Cell => [
    `${formatOffset(time - origin)} `,
    { text: formatClock(time), look: 'muted' },
    after,
  ];
  const outages = (impact?.outages ?? []).map((outage) => spanText(outage, origin)).join(', ');
  const end = Math.max(fault.recoveredAt ?? healedAt ?? reportWindow(record).to, outagesOf(fault).at(-1)?.to ?? 0);
  const isDrawn = panels !== null && injectedAt !== undefined;
  return [
    {
      cell: name,
      more: isDrawn ? [{ kind: 'zoom', from: injectedAt - ZOOM_MARGIN_MS, to: end + ZOOM_MARGIN_MS }] : [],
    },
    { cell: describeFaultRecord(fault, labels), more: askedClauses(fault.asked ?? [], labels).map(note) },
    injectedAt === undefined
      ? 'never'
      : at(injectedAt, lateMs === undefined ? '' : ` (${formatDuration(lateMs)} late)`),
    fault.isPermanent ? 'never' : healedAt === undefined ? '–' : at(healedAt),
    { cell: clientsText(fault) ?? '–', more: outages === '' ? [] : [note(outages)] },
    readyAfterText(fault, record.faults) ?? '–',
    {
      cell: healthBefore === '–' && healthAfter === '–' ? '–' : `${healthBefore} → ${healthAfter}`,
      more: error === undefined ? [] : [{ kind: 'text', look: 'error', text: error }],
    },
  ];
}

export function pagingSection(record: RunRecord): Section | false {
  const firsts = [...Map.groupBy(injectedFaults(record), ({ name }) => name).values()].map(([first]) => first!);
  const tables = firsts.map((fault) => {
    const alerts = alertsIfLasting(record, fault) ?? [];
    const rows = alerts.map((each) => [each.alert, outlookText(each), { cell: each.reason, more: [] }]);
    const caption = `If the fault "${fault.name}" lasted`;
    return rows.length > 0 && ({ kind: 'table', caption, columns: ['Alert', 'Outlook', 'Why'], rows } as const);
  });
  const blocks = present<Block>(tables);
  const isOpen = record.clients !== undefined;
  return (
    blocks.length > 0 && { id: 'paging', title: 'Who would be paged', link: 'Paging', isOpen, formats: REPORTS, blocks }
  );
}

function outlookText({ outcome, afterMs, isNearing }: AlertIfFaultLasted): string {
  if (outcome === 'fires') return `would fire after ${formatDuration(afterMs!)}`;
  if (outcome === 'unknown') return 'not judged';
  return isNearing ? 'would fire later' : 'would stay silent';
}
