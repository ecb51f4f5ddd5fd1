/** Tells the services under test, of which one has to get load, from the proxies that may answer in their place. */

import { isCollector } from './collectors.ts';
import { refersTo } from './dependencies.ts';
import type { Layout } from './layout.ts';
import { isJob } from './members.ts';
import { hasBackingName, isBacking, isProxy, runsProxy } from './roles.ts';

export interface Tested {
  readonly tested: readonly string[];
  /** The tested services to which each proxy is known to lead, or else all that it may lead to. */
  readonly behind: Readonly<Record<string, readonly string[]>>;
}

const WORKER = /(^|[-_])(worker|consumer|cron|scheduler|celery|sidekiq|beat|queue|jobs?|mailer)s?\d*($|[-_])/i;
const APPLICATION = /(^|[-_])(api|app|backend|server|service)\d*$/i;
/** Matches the usual names of the one application of a project. */
const MAIN = /^(api|app|backend|server)\d*$/i;

/** Takes `compose.tested`, or the nodes' services without proxies, or the team's other services, or the nodes' services. */
export function testedOf(layout: Layout): Tested {
  const { project, nodes, started, entry } = layout;
  const { services } = project;
  const own = started.filter((name) => !isBacking(services[name]!) && !isJob(name, layout));
  const isKnownProxy = (name: string) => isProxy(name, services[name]!) || runsProxy(services[name]!);
  const passesOn = (name: string) => isKnownProxy(name) || (name === entry.service && mayBeProxy(layout, own));
  const mayServe = (proxy: string, name: string) => !WORKER.test(name) || refersTo(project, proxy, name);
  const watches = (name: string) => name !== entry.service && isCollector(services[name]!, project);
  const ofNodes = [...new Set(nodes.map(({ service }) => service))];
  const others = own.filter((name) => mayServe(entry.service, name) && !hasBackingName(name));
  const found = [ofNodes, others].map((names) => names.filter((name) => !passesOn(name) && !watches(name)));
  const tested = layout.tested ?? found.find((names) => names.length > 0) ?? ofNodes;
  const proxies = started.filter((name) => !tested.includes(name) && (name === entry.service || isKnownProxy(name)));
  const behind = proxies.map((proxy) => {
    const possible = tested.filter((name) => mayServe(proxy, name));
    const known = possible.filter((name) => refersTo(project, proxy, name) || MAIN.test(name));
    return [proxy, known.length > 0 ? known : possible];
  });
  return { tested, behind: Object.fromEntries(behind) };
}

/**
 * Whether the entry stands where a proxy would: it is not called like an application, uses no database or broker, and has
 * a service of the team behind it.
 */
function mayBeProxy({ project, started, entry: { service: entry } }: Layout, own: readonly string[]): boolean {
  const used = started.filter((name) => refersTo(project, entry, name));
  const isStore = (name: string) => isBacking(project.services[name]!) || hasBackingName(name);
  const isBehind = (name: string) => used.includes(name) || (MAIN.test(name) && !refersTo(project, name, entry));
  if (APPLICATION.test(entry) || used.some(isStore)) return false;
  return own.some((name) => name !== entry && !WORKER.test(name) && isBehind(name));
}
