/** Runs before a server of `versions`. It notes each start in the file `state`. The version `broken` refuses data that it did not write. */
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const file = (name: string) => join(process.env.DATA!, name);
const version = readFileSync(file('version'), 'utf8');
const [writer] = readFileSync(file('state'), 'utf8').split(' ');
if (version === 'broken' && writer !== '') {
  console.error(`fatal: the data have the format ${writer}`);
  process.exit(7);
}
appendFileSync(file('state'), `${version} `);
