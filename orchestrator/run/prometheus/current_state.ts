/** Reads the current state of an alert from the Prometheus of a run in progress. */
import { type RunDirectories, type RunDirectory, readRecord } from '../../context/directory.ts';
import { PromApi } from '../../programs/prometheus/api.ts';

/** The timeout is short, because a user is waiting for the output. */
const ANSWER_TIMEOUT_MS = 2000;

/** Describes the alert's state in one line; undefined if the newest run is over or its Prometheus does not answer. */
export async function currentState(
  directories: RunDirectories,
  alert: string,
  expr: string,
): Promise<string | undefined> {
  const directory = directories.last();
  if (directory === undefined) return undefined;
  const url = livePrometheus(directory);
  if (url === undefined) return undefined;
  const api = new PromApi(url, { timeoutMs: ANSWER_TIMEOUT_MS });
  try {
    const active = (await api.alerts()).filter(({ labels }) => labels.alertname === alert);
    const values = (await api.query(expr)).map(({ value }) => String(Number(value.toPrecision(4))));
    const state = active.find((each) => each.state === 'firing')?.state ?? active[0]?.state ?? 'silent';
    return `${state} in ${directory.id}${values.length > 0 ? `, value ${values.join(', ')}` : ''}`;
  } catch {
    return undefined;
  } finally {
    await api.close();
  }
}

/** Returns the URL of the run's Prometheus during the phases `loading` and `settling`, and otherwise undefined. */
export function livePrometheus(directory: RunDirectory): string | undefined {
  try {
    const { phases, prometheusUrl } = readRecord(directory);
    const phase = phases.at(-1);
    const isLive = phase?.to === undefined && (phase?.name === 'loading' || phase?.name === 'settling');
    return isLive ? prometheusUrl : undefined;
  } catch {
    return undefined;
  }
}
