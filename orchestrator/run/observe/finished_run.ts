/** Serves a finished run until Ctrl-C: its report, the history, its stored series, and Grafana. */
import { once } from 'node:events';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunDirectory } from '../../context/directory.ts';
import type { StageInput } from '../../context/options.ts';
import { ownFilesOf } from '../../inputs/system_files.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { dashboardLink } from '../../programs/grafana/server.ts';
import { reportWindow, serveReport } from '../../report/index.ts';
import { ProjectHistory } from './project_history.ts';
import type { Viewer, ViewerHost } from './viewer.ts';

type Wait = () => Promise<void>;

/**
 * Serves the history and the reports until Ctrl-C, also if `showMore` fails. Rejects if the port is taken.
 * @param directory the run whose report is at the top
 * @param showMore starts what takes longer, and then calls `wait`, which resolves at Ctrl-C
 */
export async function servePages(
  host: ViewerHost,
  directory: RunDirectory | undefined,
  port: number | undefined,
  showMore: (wait: Wait) => Promise<void>,
): Promise<void> {
  const { signal } = host;
  const pages = await serveReport(directory?.path, port, new ProjectHistory(host.root, host.data, directory));
  const wait = async () => {
    host.note('Press Ctrl-C to stop.');
    if (!signal.aborted) await once(signal, 'abort');
  };
  try {
    host.print(`History     ${pages.url}/history`);
    if (directory !== undefined) host.print(`Report      ${pages.url}/`);
    await showMore(wait);
  } catch (error) {
    // Ctrl-C is how this command ends, also during a download.
    if (signal.aborted) return;
    host.note(`Only the pages are served: ${messageOf(error)}`);
    await wait();
  } finally {
    await pages.close();
  }
}

/** Shows the series of a run in Prometheus and Grafana until `wait` resolves. */
export async function showRun(host: ViewerHost, input: StageInput, viewer: Viewer, wait: Wait): Promise<void> {
  try {
    if (await showSeries(host, input, viewer)) await showDashboards(host, input, viewer);
    await wait();
  } finally {
    await viewer.closeStored();
  }
}

async function showSeries(host: ViewerHost, input: StageInput, viewer: Viewer): Promise<boolean> {
  try {
    await viewer.showStored(input);
  } catch (error) {
    input.signal.throwIfAborted();
    host.print(`Prometheus  could not be started: ${messageOf(error)}`);
    return false;
  }
  const api = `${viewer.prometheusUrl}/api/v1/`;
  const { from, to } = reportWindow(input.record);
  host.print(`Prometheus  ${api} (read-only), for example:`);
  host.print(`            curl -s '${api}query_range?query=up&start=${from / 1000}&end=${to / 1000}&step=5'`);
  return true;
}

async function showDashboards(
  host: ViewerHost,
  { root, record, directory }: StageInput,
  viewer: Viewer,
): Promise<void> {
  if (record.observed !== undefined) {
    host.note('Grafana is not started: this run has only the series that its rules read, so panels would be wrong.');
    return;
  }
  const url = await viewer.grafana({
    ownDashboards: ownFilesOf(root, record, directory).dashboards,
    scrapeIntervalMs: record.scrapeIntervalMs ?? SCRAPE_MS,
  });
  const view = { ...reportWindow(record), runId: record.id };
  if (url !== undefined) host.print(`Grafana     ${dashboardLink(url, 'overview', view)}`);
}
