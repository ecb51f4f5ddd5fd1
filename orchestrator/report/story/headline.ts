/** Says in one sentence what a problem is, and what the clients saw of it. Pure. */
import { grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { sawText } from '../../model/clients.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatOffset } from '../../model/format.ts';
import type { Reason } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { objectiveMs, recoveryOf } from '../../model/recovery.ts';
import { harmsOf } from '../../model/rollout.ts';
import { lengthOf } from '../../model/spans.ts';
import { type Incident, isOnlySlow } from '../../model/timeline/incident.ts';
import { asSentence, expandSummary, loadStart, type ReportInput, withCapital } from '../input.ts';
import { faultClause, healClause } from './fault_words.ts';
import { exitOf, isAboutClients, type Problem, rolloutReason, type Scene } from './problems.ts';

const END_MS = 5000;

export function headlineOf(problem: Problem, record: RunRecord): string {
  const { fault, incident, reasons } = problem;
  const ofRollout = rolloutReason(problem);
  if (ofRollout !== undefined) return asSentence(withCapital(ofRollout.text));
  const first = reasons[0]!;
  const after = fault === undefined ? '' : ` after ${faultClause(fault, record)}`;
  // An incident also stays open if the next fault came before the service was calm.
  const isCutShort = record.faults.some(({ injectedAt = 0 }) => incident !== undefined && injectedAt >= incident.to);
  const isLost = fault?.notBack?.result === 'fail' || (incident?.isOpen && !incident.isUnclear && !isCutShort);
  const exit = reasons.map((reason) => exitOf(reason, record)).find(Boolean);
  if (exit !== undefined) {
    const then = after.replace(` after ${exit.name} was `, ' after it was ');
    return `${exit.name} ${exit.how}${then}${isLost ? ', and the service did not recover' : ''}.`;
  }
  if (isLost && fault !== undefined)
    return `The service ${fault.notBack?.isSlow ? 'stayed slow' : 'did not recover'}${after}.`;
  if (isLost) return lastingText(incident!, record);
  const stalled = reasons.find(({ kind, subject }) => kind === 'recovery' && subject !== fault?.name);
  if (stalled?.subject !== undefined) return `${stalled.subject} did not recover${after}.`;
  const recovery = fault && recoveryOf(fault, record.faults);
  if (recovery?.isOver && recovery.judgedMs > (objectiveMs(record) ?? Number.POSITIVE_INFINITY))
    return `The service took ${formatDuration(recovery.judgedMs)} to recover${after}.`;
  if (incident === undefined || (first.criterion && !isAboutClients(first.criterion))) return reasonText(first);
  const circumstance = { fault: after, load: ' after a rise in load', none: ', without a fault' }[incident.cause];
  return `${symptomText(incident)} for ${formatDuration(lengthOf(incident))}${circumstance}.`;
}

function symptomText({ symptoms: [symptom], unready = [] }: Incident): string {
  if (symptom === 'not ready') return `${listText(unready)} had no ready replica`;
  if (symptom === 'errors') return 'Requests failed';
  return symptom === 'slowness' ? 'The service was slow' : 'The service did not answer';
}

function lastingText(incident: Incident, record: RunRecord): string {
  const { cause, relievedAt, from } = incident;
  const when = formatOffset(Math.max(0, from - loadStart(record)));
  if (cause !== 'load')
    return `The service ${isOnlySlow(incident) ? 'became slow' : 'began to fail'} at ${when} without a fault, and did not recover.`;
  return relievedAt === undefined
    ? `The service was overloaded from ${when} on.`
    : 'The service did not recover from the peak in the load.';
}

/** An alert's summary says more than its name. A checker's reason names the problem itself. */
function reasonText({ kind, result, text, criterion }: Reason): string {
  if (criterion === undefined) return withCapital(text);
  const { alert, expect, firing, ifLasted, deadEnd, reason } = criterion;
  if (deadEnd !== undefined) return `The alert ${alert} cannot fire${deadEnd.when ? ` ${deadEnd.when}` : ''}.`;
  if (result !== 'fail') return text;
  if (kind === 'checker' && expect === 'silent') return asSentence(reason);
  const summary = expandSummary({ ...criterion, subjects: criterion.subjects?.slice(0, 1) });
  if (expect === 'firing') return firing.length === 0 ? `The alert ${alert} did not fire.` : text;
  return asSentence(summary) || `The alert ${alert} ${ifLasted ? 'would fire if this lasted' : 'fired'}.`;
}

/** Says what the clients saw of an incident or a fault, or else of the whole load. */
export function clientsOf({ incident, fault }: Scene, { record, requests, figures }: ReportInput): string | undefined {
  const { from = 0, to = Number.POSITIVE_INFINITY, symptoms = ['errors'] } = incident ?? {};
  // An incident that lasts is described as it ended, and may have begun with other errors.
  const since = incident?.isOpen ? Math.max(from, to - END_MS) : from;
  const [error, other] = requests?.failures.filter((each) => each.from <= to && each.to >= since) ?? [];
  const isOfReadiness = fault?.notBack?.result === 'fail' && !incident?.isOpen;
  const why =
    error && !isOfReadiness && symptoms[0] === 'errors' ? `, ${other ? 'mostly ' : ''}with ${error.error}` : '';
  if (fault?.notBack?.result === 'fail')
    return `${withCapital(fault.notBack.text.replace(' later, ', ` after ${healClause(fault, record)}, `))}${why}.`;
  const gaps = fault?.rollout ? harmsOf(fault.rollout).filter(({ result }) => result === 'remark') : [];
  if (gaps.length > 0) return gaps.map(({ text }) => asSentence(text)).join(' ');
  // The table of `--dependencies` has the same figures.
  if (fault !== undefined && record.clients?.isNoticed) return `During the fault ${sawText(record.clients)}.`;
  if (incident !== undefined) {
    const [start, end] = [from, to].map((at) => formatOffset(Math.max(0, at - loadStart(record))));
    const when = incident.isOpen ? `From ${start} on` : start === end ? `At ${start}` : `From ${start} to ${end}`;
    return `${when}, ${incident.text}${why}.`;
  }
  if (figures?.failed == null) return undefined;
  const { failed, total, counted } = figures;
  if (failed > 0) return `${grouped(failed)} of ${grouped(total)} ${counted} failed${why}.`;
  return `All ${grouped(total)} ${counted} were served.`;
}
