/** The parts of a live page that do not change. They are read when the page is first opened. */
import { basename } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { type DashboardModel, loadDashboards } from '../dashboards.ts';
import type { PageAssets } from '../page/assets.ts';
import { loadRunbooks } from '../runbooks.ts';
import { type DashboardSection, loadLiveAssets, renderShell } from './shell.ts';
import type { Subject } from './subject.ts';

export interface Content {
  readonly assets: PageAssets;
  readonly shell: string;
  /** The dashboards by the id of their collapsible section. The section of the nodes' own metrics has no dashboard. */
  readonly dashboards: ReadonlyMap<string, DashboardModel | undefined>;
  /** The runbooks as Markdown, by the name of their alert. */
  readonly runbooks: ReadonlyMap<string, string>;
}

export async function loadContent(subject: Subject): Promise<Content> {
  const assets = await loadLiveAssets();
  const dashboards = new Map<string, DashboardModel | undefined>();
  const sections: DashboardSection[] = [];
  const add = (title: string, dashboard?: DashboardModel) => {
    const id = String(sections.length);
    sections.push({ id, title });
    dashboards.set(id, dashboard);
  };
  const problems: string[] = [];
  if (subject.drawsOwnMetrics) add(`Metrics of ${subject.system}`);
  for (const file of subject.dashboards) {
    try {
      for (const dashboard of await loadDashboards([file])) add(dashboard.title.replace(/^Gameday \/ /, ''), dashboard);
    } catch (error) {
      problems.push(`The dashboard ${basename(file)} could not be read: ${messageOf(error)}`);
    }
  }
  const runbooks = new Map<string, string>();
  for (const folder of subject.runbooks) {
    try {
      for (const [alert, markdown] of await loadRunbooks(folder, subject)) runbooks.set(alert, markdown);
    } catch (error) {
      problems.push(`The runbooks could not be read: ${messageOf(error)}`);
    }
  }
  return {
    assets,
    dashboards,
    shell: renderShell(mask(subject), mask(sections), mask(problems), assets),
    runbooks,
  };
}
