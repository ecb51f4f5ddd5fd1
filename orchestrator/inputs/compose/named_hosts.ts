/** Finds the hosts that a service's settings name: in its variables, its commands and its configuration files. */

import { basename } from 'node:path';
import { fileAt, type Grants, grantsOf, type Mounted, mountedIn, pathsIn, textOf } from './container_files.ts';
import type { Service } from './project.ts';

export interface Setting {
  /** The name of a variable, a key or a file. */
  readonly where: string;
  readonly text: string;
}

export interface ConfigurationFile extends Setting {
  /** Its path in the container. */
  readonly target: string;
}

export interface NamedHost {
  readonly where: string;
  readonly host: string;
  readonly port: number | undefined;
}

const CONFIGURATION_FILE =
  /^\.env$|^Caddyfile$|^(config|(app)?settings).*\.json$|\.(alloy|river|conf|cfg|cnf|ini|properties|toml|ya?ml)$/;
const OTHER_FILE = /compose|lock|openapi|swagger|^(pyproject|Cargo)\.toml$|^\..*\.ya?ml$/;
const COMMENT_LINE = /^[ \t]*(#|;|\/\/).*/gm;
/** These match passwords, so that no part of one is taken for a host and shown: after a name, in a URL, and in a DSN. */
const CREDENTIALS = [
  /(?<!:\/\/\w{0,40})(password|passwd|(?<!(proxy|gi|grpc)_)pass|pwd?|secret|token|key)["']?[ =:]+("[^"\n]*"|'[^'\n]*'|\S+)/gi,
  /(?<=:\/\/)(?:(?!:\/\/)[^\s"])*@/g,
  /(?<!\S)(?:(?!:\/\/)\S)*@/g,
];
const HOST_FORMS = [
  /\b(?<scheme>[a-z]+)(\+\w+)?:\/\/(?<host>\w[\w.-]*|\[[\da-f:]+\])(:(?<port>\d+))?/gi,
  /(?<![\w./-])(?<host>[\w-]+(\.[\w-]+)+|localhost):(?<port>\d{2,5})\b/g,
  /(host(name)?|addr(ess)?|servers?|endpoint|\s-h)["']?[ =:]{1,3}["']?(?<host>[\w-]+(\.[\w-]+)+)([:,](?<port>\d+)(?![\d.]))?/gi,
  /HOST=(?<host>[\w-]+):(?<port>\d+)/g,
];
const DEFAULT_PORTS: Readonly<Record<string, number>> = {
  amqp: 5672,
  mongodb: 27017,
  mysql: 3306,
  nats: 4222,
  postgres: 5432,
  postgresql: 5432,
  redis: 6379,
};

export function settingsOf(project: Grants, service: Service): Setting[] {
  const { pre_start: before = [], post_start: after = [], pre_stop: atStop = [] } = service;
  const programs = [service, ...before, ...after, ...atStop];
  const commands = [service.entrypoint, service.healthcheck?.test, ...programs.map(({ command }) => command)];
  return [
    ...programs.flatMap(({ environment }) => variableSettings(environment)),
    ...commands.map((words) => ({ where: 'its command', text: words?.join(' ') ?? '' })),
    ...configurationFiles(project, service),
  ].map(({ where, text }) => ({ where, text: withoutComments(text) }));
}

/** A variable such as `DB_HOST` gets the port of `DB_PORT`. */
export function variableSettings(variables: Service['environment'] = {}): Setting[] {
  return Object.entries(variables).map(([name, value]) => {
    const port = name.endsWith('HOST') ? variables[name.replace(/HOST$/, 'PORT')] : undefined;
    return { where: name, text: `${name}=${value ?? ''}${port ? `:${port}` : ''}` };
  });
}

export function withoutComments(text: string): string {
  return text.replaceAll(COMMENT_LINE, '');
}

export function hostsIn({ where, text }: Setting): NamedHost[] {
  const cleaned = CREDENTIALS.reduce((rest, pattern) => rest.replaceAll(pattern, ''), text);
  return HOST_FORMS.flatMap((form) => [...cleaned.matchAll(form)]).map(({ groups }) => {
    const { scheme = '', host = '', port } = groups!;
    return { where, host: host.toLowerCase(), port: port === undefined ? DEFAULT_PORTS[scheme] : Number(port) };
  });
}

/** Lists the service's configs, and the configuration files that it mounts, alone or directly in a folder. */
export function configurationFiles(project: Grants, service: Service): ConfigurationFile[] {
  // A secret without a URL is a password or a key.
  const secrets = grantsOf(project, service, 'secrets').filter((each) => textOf(each)?.includes('://'));
  const configs = grantsOf(project, service, 'configs');
  const binds = mountedIn(service);
  const seen = [...new Set(binds.flatMap(pathsIn))].map((path) => fileAt([...configs, ...binds], path)!);
  const isWanted = (name: string) => CONFIGURATION_FILE.test(name) && !OTHER_FILE.test(name);
  const mounted = seen.filter(({ key, source }) => key === undefined && isWanted(basename(source!)));
  return [...configs, ...secrets, ...mounted].map(withText);
}

function withText(file: Mounted): ConfigurationFile {
  const where = file.source === undefined ? file.key! : basename(file.source);
  return { where, target: file.target, text: textOf(file) ?? '' };
}
