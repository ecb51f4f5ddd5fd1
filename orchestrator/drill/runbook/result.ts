/** The results of a runbook's steps, and their effect on the drill. */
import type { Result } from '../../model/verdict.ts';

export interface StepResult {
  /** The command or the query. */
  readonly text: string;
  readonly result: Result | 'not run';
  /** A step that passed has no reason. */
  readonly reason?: string;
}

export interface RunbookResult {
  /** The runbook's path, relative to the system's home. */
  readonly file: string;
  readonly steps: readonly StepResult[];
}

/** Adds the runbook to an outcome. A step that failed fails the drill; one that was not run changes nothing. */
export function withRunbook<Outcome extends { readonly result: Result; readonly reason: string }>(
  outcome: Outcome,
  runbook: RunbookResult | undefined,
): Outcome & { readonly runbook?: RunbookResult } {
  if (runbook === undefined) return outcome;
  const first = (result: Result) => runbook.steps.find((step) => step.result === result);
  const worst = first('fail') ?? (outcome.result === 'pass' ? first('inconclusive') : undefined);
  if (worst === undefined || outcome.result === 'fail') return { ...outcome, runbook };
  const result = worst.result === 'fail' ? 'fail' : 'inconclusive';
  return { ...outcome, runbook, result, reason: `${runbook.file}: ${stepSentence(worst)}` };
}

export function stepSentence({ text, reason }: StepResult): string {
  return `\`${oneLine(text)}\` ${reason}`;
}

export function oneLine(command: string): string {
  return command.replaceAll(/\s*\\?\n\s*/g, ' ');
}
