/** Says whether the system's own alerts would page somebody. A row of `--dependencies` and its report both ask here. Pure. */
import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatOffset } from '../../model/format.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import type { AlertIfFaultLasted } from '../../model/verdict.ts';
import { asSentence, firedWithoutCriterion, loadStart, type ReportInput, withCapital } from '../input.ts';
import { alertSpanOf, type Scene } from './problems.ts';

const NAMED_MAX = 3;

/** Returns what each of the system's own alerts would do if the fault lasted, the first to fire first. */
export function alertsIfLasting({ verdict, scenario }: RunRecord, { name, injectedAt }: FaultRecord) {
  const judged = verdict?.ifFaultsLasted?.find(({ fault }) => fault === name)?.alerts;
  const alerts = judged?.map((found): AlertIfFaultLasted => {
    const { alert, outcome } = found;
    const waived = scenario.notJudged?.find((each) => each.alert === alert);
    const criterion = verdict!.criteria.find((each) => each.alert === alert);
    const mayFireAnyway = waived !== undefined || criterion?.firing.some(({ from }) => from < injectedAt!);
    if (outcome !== 'fires' || !mayFireAnyway) return found;
    return { alert, outcome: 'unknown', reason: (waived ?? criterion!).reason };
  });
  return alerts?.sort((a, b) => (a.afterMs ?? Number.MAX_VALUE) - (b.afterMs ?? Number.MAX_VALUE));
}

/** Whether the clients noticed the fault of a row and did not only wait, and every alert was judged and would stay silent. */
export function lacksAlert(record: RunRecord): boolean {
  const alerts = alertsIfLasting(record, record.faults[0]!) ?? [];
  const isSilent = alerts.length > 0 && alerts.every(({ outcome, isNearing }) => outcome === 'silent' && !isNearing);
  return isSilent && record.clients!.isNoticed && !record.clients!.hasHung;
}

/** Returns a clause on why none of the alerts would page at once; undefined if one would. */
export function silenceClause(alerts: readonly AlertIfFaultLasted[], hasHung = false): string | undefined {
  if (alerts.some(({ outcome }) => outcome === 'fires')) return undefined;
  if (alerts.length === 0) return 'the manifest names no alert that could fire';
  const nearing = alerts.find(({ isNearing }) => isNearing);
  if (nearing !== undefined) return `${nearing.alert} would fire only later: ${nearing.reason}`;
  const unknown = alerts.filter(({ outcome }) => outcome === 'unknown');
  if (unknown.length === 0)
    return `no alert would fire${hasHung ? ' while requests hang, and the fault was too short for them to time out' : ''}`;
  const silent = alerts.length - unknown.length;
  const others = silent === 0 ? '' : `; ${counted(silent, 'other')} would stay silent`;
  const names = namesText(unknown.map(({ alert }) => alert));
  return `it is unclear whether an alert would fire, since ${names} could not be judged (${unknown[0]!.reason})${others}`;
}

export function namesText(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return listText(more > 0 ? [...names.slice(0, NAMED_MAX), `${more} more`] : names);
}

export interface Paging {
  readonly text: string;
  readonly isSilent: boolean;
}

/** A fault that may last is judged at the team's own intervals, so that comes before what fired in the run. */
export function pagingOf(scene: Scene, input: ReportInput): Paging {
  const { record, panels } = input;
  const { fault } = scene;
  const { from: since, to: until } = alertSpanOf(scene, record);
  const own = record.verdict?.criteria.filter(isOwnRule) ?? [];
  const lasting = fault && alertsIfLasting(record, fault);
  const supposed = [
    ...(lasting ?? []).flatMap(({ alert, afterMs }) => (afterMs === undefined ? [] : { alert, afterMs })),
    ...own.flatMap(({ alert, ifLasted }) => (ifLasted ? { alert, afterMs: ifLasted.firesAfterMs } : [])),
  ];
  const judged = own
    .filter(({ ifLasted }) => ifLasted === undefined)
    .flatMap(({ alert, firing }) => firing.map(({ from }) => ({ alert, from })));
  const unjudged = new Set(firedWithoutCriterion(input));
  const fired = [...judged, ...(panels?.firing ?? []).filter(({ alert, isShared }) => unjudged.has(alert) && !isShared)]
    .filter(({ from }) => from >= since && from < until)
    .sort((a, b) => a.from - b.from);
  const also = (all: readonly { readonly alert: string }[], words: string) => {
    const [, ...others] = new Set(all.map(({ alert }) => alert));
    return others.length === 0 ? '' : ` ${words} ${namesText(others)}.`;
  };
  if (supposed[0] !== undefined) {
    const { alert, afterMs } = supposed[0];
    const text = `${alert} would fire after ${formatDuration(afterMs)}.${also(supposed, 'So would')}`;
    return { text, isSilent: false };
  }
  const silence = lasting && silenceClause(lasting, record.clients?.hasHung);
  if (fired[0] !== undefined && (record.clients === undefined || lasting === undefined)) {
    const when = formatOffset(fired[0].from - loadStart(record));
    return { text: `${fired[0].alert} fired at ${when}.${also(fired, 'So did')}`, isSilent: false };
  }
  if (silence) return { text: asSentence(withCapital(silence)), isSilent: true };
  if (own.length === 0) return { text: 'No alert of the system was judged.', isSilent: true };
  const hasFiredBefore = judged.length > 0 || panels?.firing.some(({ isShared }) => !isShared);
  return {
    text: `No alert of the system ${hasFiredBefore ? 'began to fire for this' : 'fired in this run'}.`,
    isSilent: true,
  };
}
