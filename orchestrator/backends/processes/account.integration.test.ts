import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';

/** As `unshareWords` does for an ordinary user, whoever runs this test. */
const USER_NAMESPACE = ['--map-user=1000', '--map-group=1000', '--keep-caps', '--'];
const hasUserNamespaces = spawnSync('unshare', [...USER_NAMESPACE, 'true']).status === 0;

testWith('namespaces', hasUserNamespaces)(
  "a command inherits none of the capabilities of Gameday's user namespace",
  () => {
    const script = `
    const { execFileSync } = await import('node:child_process');
    const { withoutCapabilities } = await import(${JSON.stringify(join(import.meta.dirname, 'account.ts'))});
    const words = ['grep', '^CapEff', '/proc/self/status'];
    for (const [program, ...rest] of [words, withoutCapabilities(words)]) execFileSync(program, rest, { stdio: 'inherit' });`;
    const env = { ...process.env, GAMEDAY_LEFT_NAMESPACES: 'net:[1]' };
    const { stdout } = spawnSync(
      'unshare',
      [...USER_NAMESPACE, process.execPath, '--input-type=module', '--eval', script],
      {
        env,
      },
    );
    expect(String(stdout)).toMatch(/^CapEff:\t0*[1-9a-f]\w*\nCapEff:\t0+\n$/);
  },
);
