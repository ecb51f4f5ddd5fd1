/** Prepares a load, `--load` as JSON, and prints the variables for the load script. */
import { parseArgs } from 'node:util';
import type { LoadRequest } from '../../kit/system.ts';
import { prepareLoad } from './load.ts';

const { values } = parseArgs({ options: { load: { type: 'string' } } });
process.stdout.write(JSON.stringify(await prepareLoad(JSON.parse(values.load!) as LoadRequest)));
