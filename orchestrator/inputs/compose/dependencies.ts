/** Tells the services on which the tested one depends from the other services of a Compose project. */

import type { Dependencies } from '../../model/dependencies.ts';
import { isCollector } from './collectors.ts';
import type { Layout } from './layout.ts';
import type { ComposeProject, Service } from './project.ts';
import { hasBackingName, isBacking, isProxy, takesNoLoad } from './roles.ts';
import { hostNamesOf, mainPort, programOf } from './services.ts';

const EXPORTER = /exporter|^(promtail|fluent-?(d|bit)|filebeat|telegraf|dozzle|loki)$/;
const ADMIN_PAGE =
  /^(adminer|pgadmin\d?|pgweb|phpmyadmin|cloudbeaver|redis-?insight|redis-commander|mongo-express|kibana|kafdrop|akhq|tabix|portainer.*|flower|.*[-_](ui|dashboards?))$/;
const JOB = /(^|[-_])(migrat(e|ions?|or)|seed(er|s)?|init|setup|bootstrap|flyway|liquibase)([-_]|$)/;

export function dependenciesOf({ project, started, entry, nodes }: Layout): Omit<Dependencies, 'targetOf'> {
  const { services } = project;
  const isTool = (name: string) => whyTool(project, name) !== undefined;
  const hasProxy = isProxy(entry.service, services[entry.service]!) && services[entry.service]!.build === undefined;
  const callersOf = (name: string) =>
    started.filter((other) => other !== name && !isTool(other) && refersTo(project, other, name));
  const isOwn = (name: string) => !isBacking(services[name]!) && !hasBackingName(name);
  const isNode = (name: string) => nodes.some(({ service }) => service === name);
  const isBehindProxy = (name: string) =>
    name !== entry.service &&
    isOwn(name) &&
    isNode(name) &&
    !callersOf(name).some((each) => each !== entry.service && isNode(each));
  const behind = hasProxy || !isNode(entry.service) ? started.filter(isBehindProxy) : [];
  const tested = behind.length > 0 ? behind : [entry.service];
  const whyNot = (name: string): string | undefined => {
    if (name === entry.service) return 'it takes the load';
    if (tested.includes(name)) return 'it is the tested service';
    if (isTool(name) || !isOwn(name) || callersOf(name).length > 0) return whyTool(project, name);
    // A service may be called by a name that only its caller's code has, so it needs a sign that it is not.
    if (tested.some((each) => refersTo(project, name, each))) return 'it is a client of the tested service';
    const service = services[name]!;
    return service.build !== undefined && mainPort(service) === undefined ? 'nothing calls it' : undefined;
  };
  const reasons = started.map((name) => ({ name, reason: whyNot(name) }));
  return {
    tested,
    speaksHttp: (name) => !takesNoLoad(services[name] ?? {}),
    names: reasons.filter(({ reason }) => reason === undefined).map(({ name }) => name),
    others: reasons.flatMap(({ name, reason }) => (reason === undefined ? [] : { name, reason })),
  };
}

/** @param words the names of a service and of its program */
export function whyToolByName(words: readonly string[]): string | undefined {
  if (words.some((word) => EXPORTER.test(word))) return 'it only monitors';
  return words.some((word) => ADMIN_PAGE.test(word)) ? 'it is an admin UI' : undefined;
}

function whyTool(project: ComposeProject, name: string): string | undefined {
  const { services } = project;
  const words = [name, programOf(services[name]!)];
  const why = isCollector(services[name]!, project) ? 'it only monitors' : whyToolByName(words);
  if (why !== undefined) return why;
  const isAwaited = ({ depends_on: needed }: Service) =>
    (needed?.[name] as { readonly condition?: string } | undefined)?.condition === 'service_completed_successfully';
  const isJob = words.some((word) => JOB.test(word)) && mainPort(services[name]!) === undefined;
  return isJob || Object.values(services).some(isAwaited) ? 'it runs only once' : undefined;
}

/** Whether a service waits for another, or has one of its host names in a variable or in its command. */
export function refersTo(project: ComposeProject, caller: string, name: string): boolean {
  const { depends_on: needed = {}, environment = {}, command } = project.services[caller]!;
  const texts = [...Object.values(environment), ...(command ?? [])];
  const hosts = texts.flatMap((text) => text?.match(/(?<=^|\/\/|[@,=])[\w.-]+(?=$|[:/,])/g) ?? []);
  return name in needed || hostNamesOf(project, name).some((host) => hosts.includes(host));
}
