import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, test } from '@jest/globals';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { RunnerInputs } from './runner_inputs.ts';

const SENT = {
  'package.json': '{"dependencies":{"yaml":"1","gun":"1"}}',
  'orchestrator/main.ts': '',
  'node_modules/yaml/package.json': '{}',
  'alerts.yml': '',
  'gameday/system.ts': `import type { X } from 'types';
    import { check } from 'gameday/checkers';
    import { Client } from '@db/driver/client';
    // import 'unused';
    const start = ['--env-file', '.env', '../.env', '.keys/node.pem', 'values.yaml'];
    const { DB_USER, PATH } = process.env;`,
  'k6/load.js': `import { pick } from './pick';\nopen('users.csv'); __ENV.API_KEY;`,
  'k6/pick.js': '',
  'k6/users.csv': '',
  'store/node_modules/driver/package.json': '{"dependencies":{"wire":"1"},"optionalDependencies":{"absent":"1"}}',
  'store/node_modules/driver/lib/client.js': '',
  'store/node_modules/wire/package.json': '{"peerDependencies":{"driver":"1"}}',
};
const KEPT = [
  '.env',
  'gameday/.env',
  'gameday/.keys/node.pem',
  'gameday/dump.sql',
  'k6/other.js',
  'gameday/values.yaml',
];

test('the runner gets Gameday, and the files, packages and variables that the manifest and the script name, and no others', () => {
  const top = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-inputs-')));
  const packages = ['types', 'unused', 'gameday', '@db/other', 'gun'].map(
    (name) => `node_modules/${name}/package.json`,
  );
  try {
    for (const [name, text = '{}'] of [...Object.entries(SENT), ...[...KEPT, ...packages].map((name) => [name])]) {
      mkdirSync(dirname(join(top, name!)), { recursive: true });
      writeFileSync(join(top, name!), text);
    }
    const [link, real] = [join(top, 'node_modules/@db/driver'), join(top, 'store/node_modules/driver')];
    symlinkSync(real, link);
    const home = join(top, 'gameday');
    const loaded = {
      home,
      manifest: { files: { rules: ['../alerts.yml'] }, kubernetes: { path: 'chart', values: ['values.yaml'] } },
      scenario: { load: { scriptPath: '../k6/load.js' } },
    };
    const environment = { DB_USER: 'u', API_KEY: 'k', PATH: '/bin', CLOUD_TOKEN: 't' };
    const inputs = new RunnerInputs(top, loaded as unknown as LoadedScenario, join(home, 'system.ts'), environment);
    expect([...inputs.files].map((file) => relative(top, file)).sort()).toEqual(Object.keys(SENT).sort());
    expect([...inputs.quoted]).toEqual([join(top, 'k6/users.csv')]);
    expect(inputs.links).toEqual({ [link]: real });
    expect(inputs.variables).toEqual({ DB_USER: 'u', API_KEY: 'k' });
  } finally {
    rmSync(top, { recursive: true });
  }
});
