/**
 * Makes the links in the notifications of `drill --page` work on this machine. Without a base URL, an alert has only
 * their paths.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isRelative } from '../../../basics/relative_link.ts';
import { decoded, findPage } from '../../inputs/pages.ts';
import { PROJECT_ROOT } from '../../inputs/project.ts';
import { RUN_FILES } from '../../model/record.ts';

export interface PagedRun {
  readonly home?: string;
  readonly directory: string;
  /** The URL of the live page. */
  readonly live?: string;
}

/**
 * Returns a line for each link in the annotations. A drill has no Grafana, so the run's own pages replace the
 * dashboard.
 */
export function linkLines(annotations: Readonly<Record<string, string>>, run: PagedRun): string[] {
  const { dashboard_url: dashboard, runbook_url: runbook } = annotations;
  return [
    ...(dashboard ? [`dashboard: ${isRelative(dashboard) ? ownPages(run) : dashboard}`] : []),
    ...(runbook ? [`runbook: ${isRelative(runbook) ? runbookUrl(runbook, run) : runbook}`] : []),
  ];
}

function ownPages({ live, directory }: PagedRun): string {
  const report = pathToFileURL(join(directory, RUN_FILES.reportHtml)).href;
  return live === undefined ? report : `${live} now, and after the run ${report}`;
}

function runbookUrl(path: string, { home = PROJECT_ROOT }: PagedRun): string {
  const base = process.env.GAMEDAY_RUNBOOK_BASE;
  if (base) return base + path;
  const file = findPage(decoded(path.replace(/[?#].*$/s, '')), { root: PROJECT_ROOT, home });
  return file === undefined ? path : pathToFileURL(file).href;
}
