/** Serves a finished run until Ctrl-C: its report, its stored series, and Grafana. */
import { once } from 'node:events';
import { messageOf } from '../../../basics/message_of.ts';
import type { StageInput } from '../../context/options.ts';
import { ownFilesOf } from '../../inputs/system_files.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { dashboardLink } from '../../programs/grafana/server.ts';
import { reportWindow, serveReport } from '../../report/index.ts';
import type { Viewer, ViewerHost } from './viewer.ts';

/** Rejects if the port is taken. The report is served even if Prometheus or Grafana cannot be started. */
export async function serveRun(host: ViewerHost, input: StageInput, viewer: Viewer, port?: number): Promise<void> {
  const { signal } = input;
  const report = await serveReport(input.directory.path, port);
  try {
    host.print(`Report      ${report.url}/`);
    if (await showSeries(host, input, viewer)) await showDashboards(host, input, viewer);
    host.note('Press Ctrl-C to stop.');
    if (!signal.aborted) await once(signal, 'abort');
  } catch (error) {
    // Ctrl-C is how this command ends, also during a download.
    if (!signal.aborted) throw error;
  } finally {
    await Promise.all([report.close(), viewer.closeStored()]);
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
