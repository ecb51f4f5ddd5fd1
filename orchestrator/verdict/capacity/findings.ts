/** What a search for the capacity means for the verdict. Pure. */
import { type Capacity, perIteration, rateText } from '../../model/capacity.ts';
import { formatDuration } from '../../model/duration.ts';
import { type EvidenceInput, failed, missing, type RawFinding, shown } from '../evidence/inputs.ts';

export function capacityFindings({ record: { capacitySearch }, capacity }: EvidenceInput): RawFinding[] {
  if (capacitySearch === undefined || capacity === undefined) return [];
  const { steps, notRecoveredMs } = capacitySearch;
  const { requestsPerSecond, counted, conditions, curve, isAtLeast } = capacity;
  if (steps.every(({ servedPerSecond }) => servedPerSecond === 0))
    return [missing(`none of the ${counted} of the search was served, so it found no capacity`)];
  const found: RawFinding[] = [];
  if (steps.some(({ wrongAnswers }) => wrongAnswers))
    found.push(failed('there were stale reads or duplicate writes during the search for the capacity'));
  if (notRecoveredMs !== undefined) {
    const overload = `${rateText(steps.at(-1)!.iterationsPerSecond * perIteration(steps))} ${counted}/s`;
    const text = `the service did not recover within ${formatDuration(notRecoveredMs)} from a few seconds of ${overload}`;
    found.push({ ...failed(text), kind: 'recovery' });
  }
  if (requestsPerSecond > 0)
    return [...found, shown(`${steps.length} steps, each held against ${conditions.join(', ')}`)];
  const [{ offeredPerSecond, missed }] = curve as [Capacity['curve'][number]];
  const text = `no rate holds: even ${rateText(offeredPerSecond)} ${counted}/s fail, with ${missed.join(', ')}`;
  return [...found, isAtLeast ? missing(`${text}, but the test itself was the limit`) : failed(text)];
}

/** Judges the objective `capacity`. */
export function capacityObjective(wanted: number, { capacity }: EvidenceInput): RawFinding {
  if (capacity === undefined) return missing('the objective "capacity" was not judged: only `--capacity` measures it');
  const { requestsPerSecond, counted, isAtLeast } = capacity;
  const holds = `the service holds ${isAtLeast ? 'at least ' : ''}${rateText(requestsPerSecond)} ${counted}/s`;
  if (requestsPerSecond >= wanted) return shown(`${holds}, and the objective is ${rateText(wanted)}/s`);
  const missed = `${holds}, but the objective is ${rateText(wanted)}/s`;
  return isAtLeast ? missing(`${missed}, and the test itself was the limit`) : failed(missed);
}
