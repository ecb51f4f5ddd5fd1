/** Says what a run has tested. What does not apply to it stays in `run.json`. */

import { counted } from '../../basics/counted.ts';
import { type Evidence, isPlaceholder } from '../model/evidence.ts';
import type { RunRecord } from '../model/record.ts';
import { blindSpotsOf } from '../model/verdict.ts';
import { checkerRows } from './checkers.ts';

/** Returns the evidence that is worth reading, with the checkers that passed. */
export function whatWasTested(record: RunRecord): Evidence[] {
  const passed = passedCheckers(record);
  const checkers =
    passed.length === 0 ? [] : [{ result: 'pass', text: `checkers passed: ${passed.join(', ')}` } as const];
  return (record.verdict?.evidence ?? [])
    .map((evidence) => {
      const findings = evidence.findings.filter((finding) => !isPlaceholder(finding));
      return { ...evidence, findings: evidence.kind === 'judged' ? [...findings, ...checkers] : findings };
    })
    .filter(({ findings }) => findings.length > 0);
}

/** Sums up a run that passed by its criteria and faults. */
export function metText({ verdict, faults }: RunRecord): string {
  const injected = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  const kinds = [...new Set(injected.map(({ kind }) => kind))].join(', ');
  const under =
    injected.length === 0 ? 'no faults injected' : `${counted(injected.length, 'fault')} injected (${kinds})`;
  return `${criteriaText(verdict?.criteria.length ?? 0)}, with ${under}.`;
}

/** Names the checkers that passed, and counts the blind spots. It is empty if there are neither. */
export function checkedText(record: RunRecord): string {
  const passed = passedCheckers(record);
  const { alerts, sentence } = blindSpots(record);
  const checkers = passed.length === 0 ? [] : [`Checkers passed: ${passed.join(', ')}.`];
  return [...checkers, ...(alerts.length > 0 ? [sentence] : [])].join(' ');
}

/** Returns the alerts that apply to the run but were not judged, with a heading, a sentence and a few words on them. */
export function blindSpots({ verdict, scenario }: RunRecord) {
  const alerts = blindSpotsOf(verdict);
  if (scenario.ignores?.includes('objective'))
    return { alerts, title: 'Only safety was judged', sentence: 'Only safety was judged.', words: 'safety only' };
  const title = `${counted(alerts.length, 'alert')} not judged`;
  const sentence = `${counted(alerts.length, 'alert was', 'alerts were')} not judged.`;
  return { alerts, title, sentence, words: verdict?.criteria.length ? `${alerts.length} not judged` : title };
}

function criteriaText(criteria: number): string {
  if (criteria === 0) return "The run passed on k6's results alone";
  if (criteria === 1) return 'The only criterion was met';
  return `${criteria === 2 ? 'Both' : `All ${criteria}`} criteria were met`;
}

function passedCheckers({ checkers }: RunRecord): string[] {
  const rows = checkers === undefined ? [] : checkerRows(checkers);
  return rows.filter(({ result }) => result === 'pass').map(({ name }) => name.toLowerCase());
}
