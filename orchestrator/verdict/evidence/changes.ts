/**
 * Lists everything that Gameday changed or left out. A change that affects the meaning of a judged alert makes the run
 * inconclusive.
 */
import type { Finding } from '../../model/evidence.ts';
import { injectionName } from '../../model/record.ts';
import { ADDRESS_TAG } from '../../model/traffic.ts';
import { type EvidenceInput, missing, shown } from './inputs.ts';

export function changeFindings({ record, results, load }: EvidenceInput): Finding[] {
  const isAsked = (name: string) => results.some(({ alert }) => alert === name);
  const stretched = results.filter(({ stretch }) => stretch !== undefined);
  const texts = [
    ...record.faults.flatMap((fault) => (fault.deviation ? [`${injectionName(fault)}: ${fault.deviation}`] : [])),
    ...(record.observed?.renamed ?? []),
    ...(record.observed?.notJudged ?? []).map((criterion) => `${criterion} was left out: no fault was injected`),
    ...stretched.map(({ alert, stretch }) => `${alert} was judged with time stretched ${stretch} times`),
    ...(load?.traffic.isTagged ? [`HTTP requests of the script got the tag \`${ADDRESS_TAG}\``] : []),
  ];
  const findings = [
    ...(record.changes ?? []).map(({ text, alerts = [] }) => (alerts.some(isAsked) ? missing(text) : shown(text))),
    ...texts.map(shown),
  ];
  return findings.length > 0 ? findings : [shown('nothing')];
}
