import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { describeWithNamespaces } from '../../testing/namespaces.ts';
import { inOwn } from './own.ts';

/** Asks for the name of the member's own address, as Java does for each connection with SASL. */
const LOOK_UP = `new (require('node:dns').promises.Resolver)({ timeout: 5000, tries: 1 })
  .resolvePtr('10.0.77.10.in-addr.arpa').catch(({ code }) => console.log(code))`;

const PROGRAM = `
import { execFileSync } from 'node:child_process';
import { NodeNetwork } from '${pathToFileURL(join(import.meta.dirname, 'node_network.ts'))}';
const network = await NodeNetwork.create(1);
const [command, ...words] = network.wrap(0, [process.execPath, '--input-type=commonjs', '--eval', process.argv[1]]);
execFileSync(command, words, { stdio: 'inherit' });
process.exit();`;

describeWithNamespaces('a member in its namespace', () => {
  test('has a look-up in DNS refused, and does not wait for a time-out', async () => {
    const { words, environment } = inOwn(['network'], [process.execPath, '--eval', PROGRAM, LOOK_UP]);
    const { stdout } = await promisify(execFile)(words[0]!, words.slice(1), { env: environment });
    expect(stdout).toBe('ECONNREFUSED\n');
  });
});
