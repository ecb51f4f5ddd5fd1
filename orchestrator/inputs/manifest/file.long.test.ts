/** Manifests as Node itself loads them, in packages of every type; Jest has a loader of its own. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';

const GAMEDAY = join(import.meta.dirname, '../../../bin/gameday.mjs');
const LOADER = join(import.meta.dirname, 'user_module.ts');
const MANIFESTS = join(import.meta.dirname, 'file.ts');
const top = temporaryFolder('gameday manifests ü-');

const FILES = {
  'near.ts': `export const folder: string = import.meta.dirname;\nexport const later = await Promise.resolve('later');\n`,
  'system.ts': `import type { SystemManifest } from 'gameday';
import { NODES_VARIABLE } from 'gameday/script';
import { folder, later } from './near.ts';
export default { folder, later, NODES_VARIABLE, dynamic: await import('./near.ts').then((near) => near.later) } as unknown as SystemManifest;
`,
  'common.ts': `import type { SystemManifest } from 'gameday';\nconst manifest: object = { folder: __dirname };\nmodule.exports = manifest;\n`,
  'script.ts': `import { nodeUrls } from 'gameday/script';\nconst urls: readonly string[] = nodeUrls();\nconsole.log(urls, process.argv.slice(2));\n`,
  'syntax.ts': '\nexport default {{;\n',
  'throws.ts':
    "import type { SystemManifest } from 'gameday';\n\ninterface Moon {\n  phase: string;\n}\n\nthrow new Error('no moon');\nexport {};\n",
  'lost.ts': "import './gone.ts';\nexport default {};\n",
  'package.ts': "import 'node:fs';\nimport { a } from 'no-such-package';\nexport default { a };\n",
  'named.ts': 'export const system = 1;\n',
};

/** A folder whose package.json has this type. */
function home(type: string | undefined): string {
  const folder = join(top, type ?? 'no type');
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type }));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
  return folder;
}

/** What the expression, with these functions at hand, resolves with in a process of its own. */
async function inNode(expression: string): Promise<unknown> {
  const script = `import { importUserModule } from ${JSON.stringify(LOADER)};
    import { loadManifestFile } from ${JSON.stringify(MANIFESTS)};
    const message = (file) => loadManifestFile(file, '/').then(() => 'accepted', (error) => error.message);
    console.log(JSON.stringify(await ${expression}));`;
  const words = ['--input-type=module', '--eval', script];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, words);
  expect(stderr).not.toContain('Warning');
  return JSON.parse(stdout);
}

describe.each([['module'], ['commonjs'], [undefined]])('in a package of the type %s', (type) => {
  const folder = home(type);

  test('a manifest is an ES module: with neighbours, top-level await, and modules of Gameday', async () => {
    const exported = await inNode(
      `importUserModule(${JSON.stringify(join(folder, 'system.ts'))}).then((it) => it.default)`,
    );
    expect(exported).toEqual({ folder, later: 'later', NODES_VARIABLE: 'GAMEDAY_NODES', dynamic: 'later' });
  });

  test('so is a script', async () => {
    const words = ['script', join(folder, 'script.ts'), 'word', '--targets', 'http://127.0.0.1:1'];
    const { stdout } = await promisify(execFile)(process.execPath, [GAMEDAY, ...words], { cwd: folder });
    expect(stdout).toBe("[ 'http://127.0.0.1:1' ] [ 'word' ]\n");
  });

  test('a mistake is reported with its place', async () => {
    const files = ['syntax.ts', 'throws.ts', 'lost.ts', 'package.ts', 'named.ts'].map((name) => join(folder, name));
    const messages = await inNode(`Promise.all(${JSON.stringify(files)}.map(message))`);
    expect(messages).toEqual([
      expect.stringContaining('is not valid TypeScript or JavaScript at syntax.ts:2: Unexpected token'),
      expect.stringContaining('failed to load at throws.ts:7: no moon'),
      expect.stringMatching(/has an import that does not exist at lost\.ts:1: (\.\/)?gone\.ts$/),
      expect.stringContaining('not installed, at package.ts:2: run `npm install no-such-package`'),
      expect.stringContaining('has no default export (it exports system)'),
    ]);
  });
});

test('a manifest may be CommonJS where its package is', async () => {
  const file = JSON.stringify(join(top, 'commonjs', 'common.ts'));
  expect(await inNode(`importUserModule(${file}).then((it) => it.default)`)).toEqual({ folder: join(top, 'commonjs') });
});
