/** Prepares a load, `--load` as JSON, and prints the variables for the load script. */
import { constants, setPriority } from 'node:os';
import { parseArgs } from 'node:util';
import type { LoadRequest } from '../../api/system.ts';
import { prepareLoad } from './load.ts';

// In a chain of k6 processes this runs beside the nodes.
try {
  setPriority(constants.priority.PRIORITY_LOW);
} catch {
  // Then it competes with them.
}
const { values } = parseArgs({ options: { load: { type: 'string' } } });
process.stdout.write(JSON.stringify(await prepareLoad(JSON.parse(values.load!) as LoadRequest)));
