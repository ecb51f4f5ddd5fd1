/** Serves a finished run until Ctrl-C: its report, its stored series, and Grafana. */
import { once } from 'node:events';
import { messageOf } from '../../../basics/message_of.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { dashboardLink } from '../../programs/grafana/server.ts';
import { shownWindowOf } from '../../report/input.ts';
import type { StageInput } from '../../run/options.ts';
import { ownFilesOf } from '../../run/own_files.ts';
import { type Context, note, print } from '../cli/context.ts';
import type { Viewer } from './viewer.ts';

/** Rejects if the port is taken. Series or a Grafana that cannot be had do not take the report away. */
export async function serveRun(context: Context, input: StageInput, viewer: Viewer, port?: number): Promise<void> {
  const { signal } = input;
  // Imported late, because the web server takes a tenth of a second to load.
  const { serveReport } = await import('../../report/open.ts');
  const report = await serveReport(input.directory.path, port);
  try {
    print(context, `Report      ${report.url}/`);
    if (await showSeries(context, input, viewer)) await showDashboards(context, input, viewer);
    note(context, 'Press Ctrl-C to stop.');
    if (!signal.aborted) await once(signal, 'abort');
  } catch (error) {
    // Ctrl-C is how this command ends, also during a download.
    if (!signal.aborted) throw error;
  } finally {
    await Promise.all([report.close(), viewer.closeStored()]);
  }
}

async function showSeries(context: Context, input: StageInput, viewer: Viewer): Promise<boolean> {
  try {
    await viewer.showStored(input);
  } catch (error) {
    input.signal.throwIfAborted();
    print(context, `Prometheus  could not be started: ${messageOf(error)}`);
    return false;
  }
  const api = `${viewer.prometheusUrl}/api/v1/`;
  const { from, to } = shownWindowOf(input.record);
  print(context, `Prometheus  ${api} (read-only), for example:`);
  print(context, `            curl -s '${api}query_range?query=up&start=${from / 1000}&end=${to / 1000}&step=5'`);
  return true;
}

async function showDashboards(
  context: Context,
  { root, record, directory }: StageInput,
  viewer: Viewer,
): Promise<void> {
  if (record.observed !== undefined) {
    note(
      context,
      'Grafana is not started: this run has only the series that its rules read, so panels would be wrong.',
    );
    return;
  }
  const url = await viewer.grafana({
    ownDashboards: ownFilesOf(root, record, directory).dashboards,
    scrapeIntervalMs: record.scrapeIntervalMs ?? SCRAPE_MS,
  });
  const view = { ...shownWindowOf(record), runId: record.id };
  if (url !== undefined) print(context, `Grafana     ${dashboardLink(url, 'overview', view)}`);
}
