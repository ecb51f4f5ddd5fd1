/** What k6 itself holds against a run: crossed thresholds, and `exec.test.fail()`. */
import { crossedByUnanswered } from '../../programs/k6/summary.ts';
import { EXIT_CODE_CALLED_FAILED, EXIT_CODE_THRESHOLDS } from '../facts.ts';
import { crossedFindings } from '../thresholds.ts';
import { type EvidenceInput, failed, isLeftOpen, type RawFinding } from './inputs.ts';
import { ownCheckFindings } from './own_checks.ts';

export function thresholdFindings(input: EvidenceInput): RawFinding[] {
  const { record, load, results } = input;
  if (load?.sampled !== undefined) return ownCheckFindings(input);
  const { crossed = [] } = load ?? {};
  if (record.load?.exitCode === EXIT_CODE_THRESHOLDS && crossed.length === 0)
    return [failed(`k6 crossed a threshold that comes from the objectives: see ${record.load.logPath}`)];
  const judged = results.filter((result) => !isLeftOpen(result));
  return crossedFindings(
    [...crossed, ...(load ? crossedByUnanswered(load.summary, record.unanswered) : [])],
    judged,
    record.scenario.notJudged,
  );
}

export function scriptFindings({ record: { load }, load: output }: EvidenceInput): RawFinding[] {
  if (load?.exitCode !== EXIT_CODE_CALLED_FAILED || output?.sampled !== undefined) return [];
  return [failed(`the load script marked the test as failed (\`exec.test.fail()\`): see ${load.logPath}`)];
}
