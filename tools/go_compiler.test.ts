import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { obtainGo } from './obtain.ts';
import { obtainPrograms } from './programs/obtain.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';
import { fakeMachine } from './testing/machine.ts';

const home = folderForEachTest();
// Nothing has a release for this platform, so nothing is downloaded.
const surroundings = fakeMachine({ HOME: home, PATH: join(home, 'bin'), GOROOT: '/usr/lib/go' }, 'freebsd-x64');
const goFor = async (version: string) => (await obtainGo({ version }, { surroundings })).path;
const putOnPath = (script: string) => writeExecutable(home, 'bin/go', `#!/bin/sh\n${script}\n`);
const tells = (version: string) => `echo go version go${version} linux/amd64`;

function offerOnCondaForge(version: string): void {
  const go = `[ -z "$GOROOT" ] || exit 1; [ "$1 $2" != "list -f" ] || echo main v1.0.0`;
  const install = `#!/bin/sh
PATH=/usr/bin:/bin
mkdir -p "$4/bin" "$4/conda-meta"
cp "$HOME/go" "$4/bin/go"
echo '{"version": "${version}"}' > "$4/conda-meta/go-nocgo-${version}-0.json"`;
  writeExecutable(home, 'go', `#!/bin/sh\n${go}\n`);
  writeExecutable(home, 'bin/micromamba', install);
}

test.each(['1.26.0', '1.100.1'])('Go %s on the PATH is used', async (version) => {
  const path = putOnPath(tells(version));
  expect(await goFor('1.26.0')).toBe(path);
});

test.each([
  ['absent', undefined, 'there is no go on the PATH'],
  ['too old', tells('1.19.8'), 'is Go 1.19.8, older than 1.26.0'],
  ['broken', 'echo toolchain not available >&2; exit 1', 'does not run (toolchain not available)'],
])("a Go that is %s gives way to conda-forge's", async (_, script, reason) => {
  if (script !== undefined) putOnPath(script);
  await expect(goFor('1.26.0')).rejects.toThrow(`${reason}, and installing it from conda-forge failed`);
  offerOnCondaForge('1.26.3');
  expect(await goFor('1.26.0')).toContain('/go-nocgo+1-');
});

test('a Go in the cache that has become too old is not used', async () => {
  offerOnCondaForge('1.25.1');
  await goFor('1.21');
  offerOnCondaForge('1.26.3');
  expect(await goFor('1.26.0')).toContain('/go-nocgo+1.26-');
});

test("a manifest's module gets the Go that it asks for, without the user's GOROOT", async () => {
  const refusal = 'go: example.com/store@v1.0.0 requires go >= 1.25.0 (running go 1.22.2; GOTOOLCHAIN=local)';
  putOnPath(`[ "$1" = version ] || { echo '${refusal}' >&2; exit 1; }\n${tells('1.22.2')}`);
  offerOnCondaForge('1.26.3');
  expect(await obtainPrograms(['go:example.com/store@v1.0.0'], { surroundings })).toMatchObject([{ name: 'store' }]);
});
