/** What k6 itself holds against a run: crossed thresholds, and `exec.test.fail()`. */
import { parseThreshold } from '../../model/k6_thresholds.ts';
import { totalOf } from '../../programs/k6/summary.ts';
import { EXIT_CODE_CALLED_FAILED, EXIT_CODE_THRESHOLDS } from '../facts.ts';
import { type CrossedThreshold, crossedFindings } from '../thresholds.ts';
import { type EvidenceInput, failed, isLeftOpen, type Load, type RawFinding } from './inputs.ts';
import { ownCheckFindings } from './own_checks.ts';
import { sum } from './requests.ts';

export function thresholdFindings(input: EvidenceInput): RawFinding[] {
  const { record, load, results } = input;
  if (load?.sampled !== undefined) return ownCheckFindings(input);
  const { crossed = [] } = load ?? {};
  if (record.load?.exitCode === EXIT_CODE_THRESHOLDS && crossed.length === 0)
    return [failed(`k6 crossed a threshold that comes from the objectives: see ${record.load.logPath}`)];
  const judged = results.filter((result) => !isLeftOpen(result));
  return crossedFindings([...crossed, ...(load ? crossedByUnanswered(load) : [])], judged, record.scenario.notJudged);
}

/** k6 judges the share of failures without the requests that were never answered. */
function crossedByUnanswered({ summary, traffic }: Load): CrossedThreshold[] {
  const metric = 'http_req_failed';
  const unanswered = sum(traffic.requests.filter(({ outcome }) => outcome === 'unanswered'));
  // The "passes" of this metric are the failed requests.
  const failures = totalOf(summary, metric, 'passes') + unanswered;
  const value = failures / (failures + totalOf(summary, metric, 'fails'));
  return summary.thresholds.flatMap(({ expression, ...threshold }) => {
    const { operator = '', limit = 1 } = parseThreshold(metric, expression) ?? {};
    const isCrossed = threshold.metric === metric && threshold.ok && /^[<=]/.test(operator) && value > limit;
    return isCrossed ? { metric, expression, value, unanswered } : [];
  });
}

export function scriptFindings({ record: { load }, load: output }: EvidenceInput): RawFinding[] {
  if (load?.exitCode !== EXIT_CODE_CALLED_FAILED || output?.sampled !== undefined) return [];
  return [failed(`the load script marked the test as failed (\`exec.test.fail()\`): see ${load.logPath}`)];
}
