/** Finds the hosts that a service's settings name: in its variables, its commands and its configuration files. */

import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { orUndefined, textOrEmpty } from '../../../files/index.ts';
import type { ComposeProject, Service } from '../../../inputs/index.ts';
import { unescaped } from '../dollars.ts';

export interface Setting {
  /** The name of a variable, a key or a file. */
  readonly where: string;
  readonly text: string;
}

export interface NamedHost {
  readonly where: string;
  readonly host: string;
  readonly port: number | undefined;
}

const CONFIGURATION_FILE =
  /^\.env$|^Caddyfile$|^(config|(app)?settings).*\.json$|\.(conf|cfg|cnf|ini|properties|toml|ya?ml)$/;
const OTHER_FILE = /compose|lock|openapi|swagger|^(pyproject|Cargo)\.toml$|^\..*\.ya?ml$/;
const FILE_BYTES_MAX = 256 * 1024;
const COMMENT_LINE = /^[ \t]*(#|;|\/\/).*/gm;
/** Matches the user and the password of a URL, so that no part of them is taken for a host and shown. */
const CREDENTIALS = /(?<=:\/\/)(?:(?!:\/\/)\S)*@/g;
const HOST_FORMS = [
  /(?<=\w:\/\/)(\w[\w.-]*)(?::(\d+))?/g,
  /(?<![\w./-])([\w-]+(?:\.[\w-]+)+|localhost):(\d{2,5})\b/g,
  /(?<=(?:host(?:name)?|addr(?:ess)?|servers?|endpoint|\s-h)["']?[ =:]{1,3}["']?)([\w-]+(?:\.[\w-]+)+)(?::(\d+))?/gi,
];

export function settingsOf(project: ComposeProject, service: Service): Setting[] {
  const { pre_start: before = [], post_start: after = [], pre_stop: atStop = [], volumes = [] } = service;
  const programs = [service, ...before, ...after, ...atStop];
  const commands = [service.entrypoint, service.healthcheck?.test, ...programs.map(({ command }) => command)];
  const given = [
    ...(service.configs ?? []).map(({ source }) => ({ source, ...project.configs?.[source] })),
    ...(service.secrets ?? []).map(({ source }) => ({ source, ...project.secrets?.[source] })),
  ];
  const files = [
    ...given.flatMap(({ file }) => (file === undefined ? [] : unescaped(file))),
    ...volumes.filter(({ type }) => type === 'bind').flatMap(({ source }) => configurationFiles(unescaped(source!))),
  ];
  return [
    ...programs.flatMap(({ environment }) => variableSettings(environment)),
    ...commands.map((words) => ({ where: 'its command', text: words?.join(' ') ?? '' })),
    ...given.map(({ source, content = '' }) => ({ where: source, text: content })),
    ...files.filter(isSmallFile).map((file) => ({ where: basename(file), text: textOrEmpty(file) })),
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
  const cleaned = text.replaceAll(CREDENTIALS, '');
  return HOST_FORMS.flatMap((form) => [...cleaned.matchAll(form)]).map(([, host, port]) => ({
    where,
    host: host!.toLowerCase(),
    port: port === undefined ? undefined : Number(port),
  }));
}

/** Lists the configuration files at a path, or directly in it. */
function configurationFiles(path: string): string[] {
  const files = orUndefined(() => readdirSync(path).map((name) => join(path, name))) ?? [path];
  return files.filter((file) => CONFIGURATION_FILE.test(basename(file)) && !OTHER_FILE.test(basename(file)));
}

function isSmallFile(path: string): boolean {
  const entry = orUndefined(() => statSync(path));
  return entry?.isFile() === true && entry.size <= FILE_BYTES_MAX;
}
