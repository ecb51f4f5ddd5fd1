/** `load_main.ts SYSTEM SCRIPT FOLDER`: in a pod of k6-operator, writes the `main.js` that k6 runs, and the files that the script needs. */
import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { loadBundle } from '../../../../basics/bundle.ts';
import { plannedOperations } from '../../../../loadtests/profiles.ts';
import type { LoadInput } from '../../../programs/k6/environment.ts';

const [system, script, directory] = process.argv.slice(2) as [string, string, string];
const input = JSON.parse(process.env.GAMEDAY_LOAD!) as LoadInput;
const { systems } = await loadBundle();
const { default: manifest } = await systems[system]!();
// All pods prepare the same operations, and k6 gives each of them its share.
const prepared = await manifest.prepareLoad?.({
  script,
  directory,
  operations: plannedOperations(input),
  seed: input.seed,
});
// The operator numbers its pods from 1. Each pod counts its users from 1, so it needs its own instance number and seed.
const instance = Number(hostname().split('-').at(-1));
const variables = { ...prepared, GAMEDAY_LOAD: JSON.stringify({ ...input, instance, seed: input.seed + instance }) };
const path = JSON.stringify(join(import.meta.dirname, '../../../../loadtests', script));
writeFileSync(join(directory, 'variables.js'), `Object.assign(__ENV, ${JSON.stringify(variables)});\n`);
writeFileSync(
  join(directory, 'main.js'),
  `import './variables.js';\nexport * from ${path};\nexport { default } from ${path};\n`,
);
