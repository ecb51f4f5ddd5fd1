import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { obtain } from './obtain.ts';
import { thisMachine } from './surroundings.ts';
import { survey } from './survey.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';
import { fakeBinary, serveMicromamba } from './testing/release_server.ts';

const home = folderForEachTest();

/** k6 has no release for this platform, so nothing is downloaded. */
const machine = () => ({
  ...thisMachine(),
  platform: 'freebsd-x64',
  environment: { HOME: home, PATH: join(home, 'bin') },
});

/** A client that notes its arguments and installs a k6 of that version. */
const client = (version: string) => `#!/bin/sh
PATH=/usr/bin:/bin
echo "$@" > "$HOME/arguments"
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
printf '#!/bin/sh\\necho k6 v${version}\\n' > "$2/bin/k6"
chmod 755 "$2/bin/k6"
`;

test.each(['micromamba', 'mamba', 'conda'])('%s brings the tested k6', async (name) => {
  writeExecutable(home, `bin/${name}`, client('1.2.3'));
  const path = join(home, '.cache/gameday/tools/k6/1.2.3/k6');
  const tools = await obtain(['k6'], { surroundings: machine() });
  expect(tools.get('k6')).toEqual({ name: 'k6', version: '1.2.3', path, source: 'conda-forge' });
  expect(readFileSync(join(home, 'arguments'), 'utf8')).toMatch(/--override-channels -c conda-forge k6==1\.2\.3\n$/);
  expect(readdirSync(dirname(path))).toEqual(['k6']);
  expect((await survey(machine()))[0]?.found).toMatchObject({ version: '1.2.3', path, source: 'cache' });
});

test('k6 is not built, although Go is installed', async () => {
  writeExecutable(home, 'bin/go', `#!/bin/sh\necho > "$HOME/built"\n`);
  await expect(obtain(['k6'], { surroundings: machine() })).rejects.toThrow('What to do: install k6');
  expect(existsSync(join(home, 'built'))).toBe(false);
});

test('no Go module depends on k6 or on an extension of it', () => {
  const files = globSync('**/go.{mod,sum}', { cwd: import.meta.dirname, absolute: true });
  expect(files).not.toEqual([]);
  expect(files.filter((file) => /go\.k6\.io|grafana\/x?k6/.test(readFileSync(file, 'utf8')))).toEqual([]);
});

test.each([
  ['another version', client('2.2.0'), 'k6 is version 2.2.0, expected 1.2.3'],
  ['a failure', '#!/bin/sh\necho "nothing provides k6" >&2; exit 1\n', 'conda failed: nothing provides k6'],
])('%s is told', async (_, script, reason) => {
  writeExecutable(home, 'bin/conda', script);
  await expect(obtain(['k6'], { surroundings: machine() })).rejects.toThrow(reason);
});

test('a cached binary out of range is not taken, whatever its folder is called', async () => {
  writeExecutable(home, '.cache/gameday/tools/k6/1.2.3/k6', fakeBinary('k6 v0.57.0'));
  const [k6] = await survey(machine());
  expect(k6?.found).toBeUndefined();
  expect(k6?.attempts.at(-1)?.reason).toMatch(/is version 0\.57\.0, not in the range/);
});

test('a k6 that an earlier release of Gameday has left in the cache is passed over', async () => {
  writeExecutable(home, '.cache/gameday/tools/k6/2.2.0/k6', fakeBinary('k6 v2.2.0'));
  writeExecutable(home, 'bin/conda', client('1.2.3'));
  const tools = await obtain(['k6'], { surroundings: machine() });
  expect(tools.get('k6')).toMatchObject({ version: '1.2.3', source: 'conda-forge' });
});

test("without a client, micromamba comes from its release, and has its root in Gameday's cache", async () => {
  const script = client('1.2.3').replace(
    '\n',
    '\n[ "$1" != --version ] || { echo 2.9.0; exit; }\necho "$MAMBA_ROOT_PREFIX" > "$HOME/root"\n',
  );
  await using server = await serveMicromamba(Buffer.from(script));
  const environment = { ...machine().environment, GAMEDAY_MIRROR: server.url };
  const tools = await obtain(['k6'], { surroundings: { ...machine(), platform: 'darwin-arm64', environment } });
  expect(tools.get('k6')).toMatchObject({ version: '1.2.3', source: 'conda-forge' });
  expect(server.requests.at(-1)).toBe('/mamba-org/micromamba-releases/releases/download/2.9.0-0/micromamba-osx-arm64');
  expect(readFileSync(join(home, 'root'), 'utf8')).toBe(`${home}/.cache/gameday/tools/micromamba/root\n`);
});
