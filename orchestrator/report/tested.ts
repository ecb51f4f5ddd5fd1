/** Says what a run has tested, for the terminal and both reports. What does not apply to it stays in `run.json`. */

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

/** Sums up a run that passed: its criteria, faults, checkers and blind spots. */
export function passText(record: RunRecord): string {
  const { verdict, faults } = record;
  const injected = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  const kinds = [...new Set(injected.map(({ kind }) => kind))].join(', ');
  const under =
    injected.length === 0 ? 'no faults injected' : `${counted(injected.length, 'fault')} injected (${kinds})`;
  const sentences = [`${metText(verdict?.criteria.length ?? 0)}, with ${under}.`];
  const passed = passedCheckers(record);
  if (passed.length > 0) sentences.push(`Checkers passed: ${passed.join(', ')}.`);
  const { alerts, sentence } = blindSpots(record);
  return [...sentences, ...(alerts.length > 0 ? [sentence] : [])].join(' ');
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

function metText(criteria: number): string {
  if (criteria === 0) return "The run passed on k6's results alone";
  if (criteria === 1) return 'The only criterion was met';
  return `${criteria === 2 ? 'Both' : `All ${criteria}`} criteria were met`;
}

function passedCheckers({ checkers }: RunRecord): string[] {
  const rows = checkers === undefined ? [] : checkerRows(checkers);
  return rows.filter(({ result }) => result === 'pass').map(({ name }) => name.toLowerCase());
}
