/** The workloads of Jepsen, Maelstrom and Porcupine for which there is no model here, and how to recognize them. */
import type { Call } from '../reading/calls.ts';
import { isVector, nameOf } from '../reading/value.ts';

interface Signs {
  /** The values of `:f`. */
  readonly functions: ReadonlySet<string | null>;
  /** The names of the steps in transactions, such as `w` in `[:w key value]`. */
  readonly steps: ReadonlySet<string>;
}

/** The first that fits is taken. With `:f :txn`, a `long-fork` is an `rw-register`. */
const LACKING: Readonly<Record<string, (signs: Signs) => boolean>> = {
  'long-fork': ({ functions, steps }) =>
    (functions.has('read') || functions.has('write')) && (steps.has('r') || steps.has('w')) && !steps.has('append'),
  'rw-register': ({ steps }) => steps.has('w'),
  'multi-register': ({ steps }) => steps.has('write'),
  kafka: ({ functions, steps }) =>
    steps.has('poll') || steps.has('send') || (functions.has('poll') && functions.has('send')),
  'unique-ids': ({ functions }) => functions.has('generate'),
  echo: ({ functions }) => functions.has('echo'),
  causal: ({ functions }) => functions.has('read-init'),
  'dirty-read': ({ functions }) => functions.has('strong-read'),
  kv: ({ functions }) => functions.has('get') && (functions.has('put') || functions.has('append')),
};

/** Returns the name of the lacking model that the operations show, if there is one. */
export function lackingModel(calls: readonly Call[]): string | undefined {
  const functions = new Set<string | null>();
  const steps = new Set<string>();
  for (const { f, argument } of calls) {
    functions.add(f);
    if (!isVector(argument) || f === 'cas') continue;
    for (const step of argument) if (isVector(step) && typeof step[0] === 'string') steps.add(nameOf(step[0]));
  }
  return Object.keys(LACKING).find((name) => LACKING[name]!({ functions, steps }));
}
