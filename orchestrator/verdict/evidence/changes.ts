/**
 * Lists everything that Gameday changed or left out. A change that affects the meaning of a judged alert makes the run
 * inconclusive.
 */

import { listText } from '../../../basics/list_text.ts';
import { countText } from '../../model/blocked.ts';
import { PLACEHOLDERS } from '../../model/evidence.ts';
import { injectionName } from '../../model/record.ts';
import { ADDRESS_TAG } from '../../model/traffic.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { lossesAmong } from '../pushes.ts';
import { type EvidenceInput, isLeftOpen, missing, type RawFinding, shown } from './inputs.ts';

export function changeFindings({ record, results, load }: EvidenceInput): RawFinding[] {
  const isAsked = (name: string) => results.some(({ alert }) => alert === name);
  const byFactor = results.filter(({ stretch, stretched }) => stretch !== undefined && stretched === undefined);
  const texts = [
    ...(record.kubernetes?.unsealed ? [`the copy was not sealed: ${record.kubernetes.unsealed}`] : []),
    ...(record.blocked ?? []).map(countText),
    ...(record.allow?.length ? [`the manifest allows ${listText(record.allow)}`] : []),
    ...lossesAmong(record.pushed?.sources ?? [], record).map(({ text }) => text),
    ...record.faults.flatMap((fault) => (fault.deviation ? [`${injectionName(fault)}: ${fault.deviation}`] : [])),
    ...(record.observed?.renamed ?? []),
    ...(record.observed?.notJudged ?? []).map((criterion) => `${criterion} was skipped: no fault was injected`),
    ...byFactor.map(({ alert, stretch }) => `${alert} was judged with time stretched ${stretch} times`),
    ...results.flatMap(({ alert, caveat }) => (caveat === undefined ? [] : `${alert}: ${caveat}`)),
    ...lengthenedData(results, record.teamIntervals !== undefined),
    ...(load?.traffic.isTagged ? [`the script's HTTP requests were tagged with \`${ADDRESS_TAG}\``] : []),
  ];
  const findings = [
    ...(record.changes ?? []).map(({ text, alerts = [] }) => (alerts.some(isAsked) ? missing(text) : shown(text))),
    ...texts.map(shown),
  ];
  return findings.length > 0 ? findings : [shown(PLACEHOLDERS.noChanges)];
}

/** Returns one sentence for the alerts that `stretch: auto` judged on lengthened data. */
function lengthenedData(results: readonly CriterionResult[], areIntervalsKnown: boolean): string[] {
  const lengthened = results.filter((result) => !isLeftOpen(result) && result.stretched?.length);
  const alerts = [...new Set(lengthened.map(({ alert }) => alert))];
  const assumed = areIntervalsKnown ? '' : ', assuming that your Prometheus scrapes and evaluates every 15 s';
  return alerts.length === 0 ? [] : [`the measurements were extrapolated for ${listText(alerts)}${assumed}`];
}
