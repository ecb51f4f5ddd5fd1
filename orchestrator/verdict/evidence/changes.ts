/**
 * Lists everything that Gameday changed or left out. A change that affects the meaning of a judged alert makes the run
 * inconclusive.
 */
import { groupBy } from '../../../basics/group_by.ts';
import { listText } from '../../../basics/list_text.ts';
import type { CriterionResult, Finding } from '../../model/index.ts';
import { ADDRESS_TAG, injectionName } from '../../model/index.ts';
import { type EvidenceInput, isLeftOpen, missing, shown } from './inputs.ts';

export function changeFindings({ record, results, load }: EvidenceInput): Finding[] {
  const isAsked = (name: string) => results.some(({ alert }) => alert === name);
  const byFactor = results.filter(({ stretch, stretched }) => stretch !== undefined && stretched === undefined);
  const texts = [
    ...record.faults.flatMap((fault) => (fault.deviation ? [`${injectionName(fault)}: ${fault.deviation}`] : [])),
    ...(record.observed?.renamed ?? []),
    ...(record.observed?.notJudged ?? []).map((criterion) => `${criterion} was left out: no fault was injected`),
    ...byFactor.map(({ alert, stretch }) => `${alert} was judged with time stretched ${stretch} times`),
    ...automaticStretches(results),
    ...(load?.traffic.isTagged ? [`HTTP requests of the script got the tag \`${ADDRESS_TAG}\``] : []),
  ];
  const findings = [
    ...(record.changes ?? []).map(({ text, alerts = [] }) => (alerts.some(isAsked) ? missing(text) : shown(text))),
    ...texts.map(shown),
  ];
  return findings.length > 0 ? findings : [shown('nothing')];
}

/** Returns one sentence for each factor that `stretch: auto` chose for a judged alert. */
function automaticStretches(results: readonly CriterionResult[]): string[] {
  const rules = results
    .filter((result) => !isLeftOpen(result))
    .flatMap(({ alert, stretched = [] }) => stretched.map(({ factor }) => ({ alert, factor })))
    .sort((a, b) => a.factor - b.factor);
  return [...groupBy(rules, ({ factor }) => factor)].map(
    ([factor, some]) =>
      `time was stretched ${factor} times for ${listText([...new Set(some.map(({ alert }) => alert))])}`,
  );
}
