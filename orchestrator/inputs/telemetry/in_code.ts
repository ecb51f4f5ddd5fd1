/** Finds the addresses of exporters that are written into a team's code, where no variable changes them. */

import { readdirSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { GamedayError } from '../../model/error.ts';
import { hostPortOf, isLoopbackName } from '../../model/routes.ts';
import { textOf } from '../compose/container_files.ts';
import {
  ABOUT_EXPORTS,
  type Leading,
  type LedVariables,
  leadText,
  type Variables,
  type WrittenAddress,
  writtenAddresses,
} from './variables.ts';

export interface FixedAddress extends WrittenAddress {
  /** Such as `server.py:12`. */
  readonly where: string;
  /** Set if the address is the default of this variable. */
  readonly variable: string | undefined;
  /** Whether it would get the data: nothing near it suggests that a setting replaces it. */
  readonly isCertain: boolean;
}

export interface CodeFile {
  readonly path: string;
  readonly text: string;
  readonly isSource: boolean;
  readonly addresses: readonly FixedAddress[];
}

/** Matches the files that run as they are written. */
export const SCRIPT = /\.([cm]?js|py|rb|php)$/;
const SOURCE = /\.([cm]?[jt]s|py|rb|php|go|java|kt|scala|cs|rs|exs?)$/;
const SETTINGS = /^(application|appsettings|config|settings)[\w.-]*\.(ya?ml|properties|json|toml)$|^\.env$/;
const NAMED_SETTINGS = /\.(ya?ml|json|toml|ini|conf|properties|alloy)$/;
/** Matches the settings that count only in some environment, such as `application-prod.yml`. */
const OF_PROFILE = /^\.env$|^(application|appsettings|config|settings)[.-]\w+\./;
const OF_OTHER_PROGRAM = /\b(pipelines|scrape_configs):/;
const TEST = /[._](test|spec)\.|^(test_|conftest\.)|[a-z]Tests?\.\w+$/;
const OTHER_FOLDER =
  /^(\..*|node_modules|site-packages|vendor|target|coverage|_*tests?_*|testdata|specs?|e2e|docs?|examples?)$/;
const LIBRARIES =
  /^\/(usr(\/(lib\w*|share|bin|local))?|lib\w*|s?bin|etc|proc|sys|dev|run|var)?$|(node_modules|site-packages)$/;
const IN_LIBRARIES = /^pyvenv\.cfg$|\.dist-info$/;
const ENTRIES_MAX = 20_000;
/** Beyond this number, only settings are read, and the files whose paths match `LIKELY`. */
const FILES_MAX = 1000;
const LIKELY = /otel|otlp|telemetry|tracing|tracer|metric|instrument|observ|monitor/i;
const COMMENT = /(?<=^|\s)(#|\/\/).*|(?<=^|\s)\/\*[\s\S]*?(\*\/|(?![\s\S]))|("""|''')[\s\S]*?(\3|(?![\s\S]))/gm;
/** Matches what comes before a default: `env.NAME ?? '`, `getenv("NAME", "` or `${NAME:`. */
const DEFAULT_OF =
  /(?:env\w*(?:\.\w+\(|[.([])["']?([A-Z]\w+)["'\])]*\s*(?:\|\||\?\?|\?:|,|or)\s*(?:default=)?["'`]|\$\{([A-Z]\w+):-?)$/i;
const READS_SETTING = /env[^\n]*(otel|otlp|endpoint|url|collector)|: str = ["']$|default|fallback/i;
const MARK = 'gameday-ignore';

/** The next step for an address that a run cannot lead. */
export const LET_IT_READ = 'let the exporter take its address from OTEL_EXPORTER_OTLP_ENDPOINT';

/** Reads each folder once. */
export class CodeSearch {
  readonly #found = new Map<string, CodeFile[]>();

  /** Lists the files with such addresses at or below a path, apart from tests, documentation and libraries. */
  below(path: string): CodeFile[] {
    if (!this.#found.has(path)) this.#found.set(path, filesBelow(path).flatMap(codeFile));
    return this.#found.get(path)!;
  }
}

/** Leads the variables from which the code takes an exporter's address, whatever their names, and whether they are set or not. */
export function leadDefaults(files: readonly CodeFile[], environment: Variables, leading: Leading): LedVariables {
  const led: LedVariables = { variables: {}, notes: [], warnings: [] };
  for (const found of files.flatMap(({ addresses }) => addresses)) {
    const { variable } = found;
    if (variable === undefined || variable in led.variables) continue;
    const value = environment[variable] || found.value;
    const address = hostPortOf(value);
    if (address === undefined || leading.stays?.(address, true)) continue;
    led.variables[variable] = leadText(value, leading, [{ ...found, value, address, place: 0 }]).text;
    if (!isLoopbackName(address.host))
      led.notes.push(`sends its telemetry to the run instead of ${address.host} (${variable})`);
  }
  return led;
}

/** Returns the error for an address that would get the run's data. */
export function unledExporter({ where, address }: FixedAddress): GamedayError {
  const message = `${where} has an exporter to ${address.host}:${address.port}, which would receive the run's data`;
  return new GamedayError('USAGE', message, {
    hint: `${LET_IT_READ}. If the run does not use that line, give it the comment \`${MARK}\``,
  });
}

/** The nearest files come first, so that the limit leaves out the deepest. */
function filesBelow(root: string): string[] {
  if (orUndefined(() => statSync(root).isFile())) return SOURCE.test(root) || NAMED_SETTINGS.test(root) ? [root] : [];
  const folders = LIBRARIES.test(root) ? [] : [root];
  const files: string[] = [];
  let count = 0;
  for (const folder of folders) {
    if (count > ENTRIES_MAX) break;
    const entries = orUndefined(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    count += entries.length;
    if (entries.some(({ name }) => IN_LIBRARIES.test(name))) continue;
    for (const entry of entries) {
      const { name } = entry;
      if (entry.isDirectory() && !OTHER_FOLDER.test(name)) folders.push(join(folder, name));
      if (entry.isFile() && (SOURCE.test(name) || SETTINGS.test(name)) && !TEST.test(name))
        files.push(join(folder, name));
    }
  }
  return files.filter((path, place) => place < FILES_MAX || !SOURCE.test(path) || LIKELY.test(relative(root, path)));
}

function codeFile(path: string): CodeFile[] {
  const text = textOf({ source: path }) ?? '';
  const name = basename(path);
  const isSource = SOURCE.test(name);
  if (isSource ? !ABOUT_EXPORTS.test(text) : OF_OTHER_PROGRAM.test(text)) return [];
  const code = isSource ? text.replaceAll(COMMENT, (comment) => comment.replaceAll(/[^\n]/g, ' ')) : text;
  const lines = text.split('\n');
  const addresses = writtenAddresses(code).flatMap((found) => {
    const before = code.slice(0, found.place).split('\n');
    const near = before.slice(-4).join('\n').slice(-300);
    // In code, an address within a longer text is part of a message.
    if (lines[before.length - 1]!.includes(MARK) || (isSource && !/["'`]$|\$\{[\w.]+:$/.test(near))) return [];
    const [, inCode, variable = inCode] = DEFAULT_OF.exec(near) ?? [];
    // A name without a dot is usually that of a container, which resolves only in its own network.
    const isReachable = /[.:]/.test(found.address.host) || isLoopbackName(found.address.host);
    const isCertain = isReachable && variable === undefined && !OF_PROFILE.test(name) && !READS_SETTING.test(near);
    return { ...found, where: `${name}:${before.length}`, variable, isCertain };
  });
  return addresses.length === 0 ? [] : [{ path, text, isSource, addresses }];
}
