/**
 * Turns the output of `docker compose config` into a project that Compose reads back unchanged, which the output itself is not.
 * `backends/compose/round_trip.long.test.ts` checks that for every key in the specification of the installed Compose.
 */

import { parse, type ScalarTag } from 'yaml';
import { byName } from '../../../basics/by_name.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { unescaped } from './dollars.ts';
import type { ComposeProject } from './project.ts';
import { type Fields, isFields } from './yaml_file.ts';

/** A number is what prints as it is written. `1234e5678` is a text for Compose, and it takes a 64-bit limit as one, too. */
const NUMBER: ScalarTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  test: /^-?\d+(\.\d+)?$/,
  resolve: (text) => (String(Number(text)) === text ? Number(text) : text),
};

/** What Compose prints in a form that it refuses or misreads, by its path after the name of the service or config. */
const REPAIRS: readonly (readonly [path: RegExp, repair: (value: never) => unknown])[] = [
  // Zeros and empty texts are left out, also where they are required or differ from the default.
  [/^services (build )?ulimits \w+$/, (limit: unknown) => (isFields(limit) ? { soft: 0, hard: 0, ...limit } : limit)],
  [
    /^services (gpus|deploy resources reservations devices) \d+$/,
    (request: Fields) => (request.device_ids ? request : { count: 0, ...request }),
  ],
  [
    /^configs$/,
    (config: Fields) => (config.file || config.environment || config.external ? config : { content: '', ...config }),
  ],
  // A size is printed as a text, but -1 and `mem_swappiness` may have to be numbers.
  [/^services (mem\w+|(build )?shm_size)$/, Number],
  // These keys are printed with a capital letter.
  [
    /^services blkio_config \w+ \d+$/,
    (limit: Fields) => Object.fromEntries(Object.entries(limit).map(([key, value]) => [key.toLowerCase(), value])),
  ],
  // A key is printed as `id: path`, or as `id` if the agent has it.
  [/^services build ssh \d+$/, (key: string) => (key === 'default' ? key : key.replace(/: |$/, '='))],
];

/** @param config runs `docker compose config` with these further flags */
export async function readConfig(config: (flags: readonly string[]) => Promise<string>): Promise<ComposeProject> {
  // Compose cannot print a path in `build.ssh` as JSON. Its YAML is the second choice, as it drops white space at the start of a text.
  const output = await config(['--format', 'json']).catch((error: unknown) =>
    messageOf(error).includes('MarshalJSON') ? config([]) : Promise.reject(error),
  );
  const printed = parse(output, { schema: 'failsafe', customTags: ['null', 'bool', NUMBER], uniqueKeys: false });
  return restored({ services: {}, ...printed }, []) as ComposeProject;
}

function restored(printed: unknown, path: readonly string[]): unknown {
  const place = path.length < 2 ? '' : path.toSpliced(1, 1).join(' ');
  const value = REPAIRS.find(([pattern]) => pattern.test(place))?.[1](printed as never) ?? printed;
  if (Array.isArray(value)) return value.map((item, index) => restored(item, [...path, String(index)]));
  if (!isFields(value)) return value;
  // Compose doubles a `$` in keys, too, but undoes that only in values.
  const entries = Object.entries(value).map(([key, item]) => [unescaped(key), restored(item, [...path, key])]);
  return byName(Object.fromEntries(entries));
}
