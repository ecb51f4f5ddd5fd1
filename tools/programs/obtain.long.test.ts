/** Obtains programs with stand-ins for micromamba and Go. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { until } from '../../basics/until.ts';
import type { ObtainOptions, ToolProgress } from '../obtain.ts';
import { thisMachine } from '../surroundings.ts';
import { writeExecutable } from '../testing/folders.ts';
import { obtainPrograms, programFolders } from './obtain.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'gameday-programs-'));
});
afterEach(() => rmSync(home, { recursive: true }));

function obtain(names: readonly string[], options: ObtainOptions = {}) {
  // Nothing has a release for this platform, so nothing is downloaded.
  const machine = { ...thisMachine(), platform: 'freebsd-x64', environment: { HOME: home, PATH: join(home, 'bin') } };
  return obtainPrograms(names, { surroundings: machine, ...options });
}

const fakeBinary = (output: string) => `#!/bin/sh\necho '${output}'\n`;

/** A client that notes its arguments before it runs the script. */
function client(name: string, script: string): void {
  writeExecutable(home, `bin/${name}`, `#!/bin/sh\nPATH=/usr/bin:/bin\necho "$@" >> "$HOME/calls"\n${script}\n`);
}

const calls = () => readFileSync(join(home, 'calls'), 'utf8').trim().split('\n');
const has = (file: string) => until(() => existsSync(join(home, file)), { what: file });
/** Everything in the cache of programs, except the locks. */
const cached = () =>
  globSync('*/*', { cwd: join(home, '.cache/gameday/tools/programs'), dot: true, onlyFiles: false, deep: 2 }).filter(
    (path) => !path.endsWith('/.lock'),
  );

/** Like a real package, the program finds its files by the path at which it was installed. */
const INSTALL = `while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" "$2/conda-meta"
echo store 16.4.1 > "$2/text"
printf '#!/bin/sh\\n/bin/cat %s/text\\n' "$2" > "$2/bin/stored"
chmod 755 "$2/bin/stored"
echo '{"version": "9.9"}' > "$2/conda-meta/store-client-9.9-0.json"
echo '{"version": "16.4.1"}' > "$2/conda-meta/store-16.4.1-h1_0.json"`;
const WAIT = 'echo $$ > "$HOME/pid"; touch "$HOME/waits"; until [ -e "$HOME/go-on" ]; do sleep 0.05; done';

describe('conda:', () => {
  test('installs once, tells the version that it got, and then needs no client', async () => {
    client('micromamba', INSTALL);
    const steps: ToolProgress[] = [];
    const programs = await obtain(['conda:store@16'], { onProgress: (line) => steps.push(line) });
    expect(programs).toMatchObject([{ name: 'store', version: '16.4.1', source: 'conda-forge' }]);
    expect(calls()).toEqual([expect.stringMatching(/ --override-channels -c conda-forge store=16$/)]);
    expect(execFileSync(join(programs[0]!.folder, 'stored'), { encoding: 'utf8' })).toBe('store 16.4.1\n');
    expect([steps[0]?.step, steps.at(-1)?.detail]).toEqual(['installing', 'store 16.4.1 (conda-forge)']);
    rmSync(join(home, 'bin/micromamba'));
    expect(await obtain(['conda:store@16'])).toEqual(programs);
    await expect(obtain(['conda:store@17'])).rejects.toThrow('cannot install conda:store@17');
  });

  test('a second run waits for the first, and installs nothing', async () => {
    client('mamba', `${INSTALL}\n${WAIT}`);
    const first = obtain(['conda:store@16']);
    await has('waits');
    const onProgress = ({ step }: ToolProgress) => step === 'waiting' && writeFileSync(join(home, 'go-on'), '');
    expect(await obtain(['conda:store@16'], { onProgress })).toEqual(await first);
    expect(calls()).toHaveLength(1);
  });

  test('Ctrl-C ends the client and leaves nothing', async () => {
    client('micromamba', `${INSTALL}\n${WAIT}`);
    const interruption = new AbortController();
    const obtaining = obtain(['conda:store@16'], { signal: interruption.signal });
    await has('waits');
    interruption.abort(new Error('interrupted'));
    await expect(obtaining).rejects.toThrow(/^interrupted$/);
    expect(() => process.kill(Number(readFileSync(join(home, 'pid'), 'utf8')), 0)).toThrow('ESRCH');
    expect(cached()).toEqual([]);
  });

  test("a killed run's folder is not taken, and goes with the next installation", async () => {
    writeExecutable(home, '.cache/gameday/tools/programs/conda/store+16-abcdef/bin/stored', 'half of it');
    client('conda', INSTALL);
    const [first] = await obtain(['conda:store@16']);
    await obtain(['conda:store@16.4']);
    expect(cached().join()).not.toContain('abcdef');
    expect(existsSync(first!.folder)).toBe(true);
  });

  test('a cache that was moved is filled again', async () => {
    client('conda', INSTALL);
    await obtain(['conda:store@16']);
    renameSync(home, `${home}-moved`);
    home = `${home}-moved`;
    const [program] = await obtain(['conda:store@16']);
    expect(execFileSync(join(program!.folder, 'stored'), { encoding: 'utf8' })).toBe('store 16.4.1\n');
  });

  test.each([
    [
      'a version that cannot be had',
      `${INSTALL}\necho "store =99 does not exist" >&2; exit 1`,
      /store =99 does not exist\nWhat to do: .*`.*\/micromamba search .* store` lists the versions/,
    ],
    ['a package without programs', `${INSTALL}\nrm -r "$2/bin"`, /the package store contains no program\nWhat to do/],
  ])('%s is told, and leaves nothing', async (_, script, message) => {
    client('micromamba', script);
    await expect(obtain(['conda:store@99'])).rejects.toThrow(message);
    expect(cached()).toEqual([]);
  });

  test('if no client can be had, it says what to install', async () => {
    await expect(obtain(['conda:store@16'])).rejects.toMatchObject({
      code: 'TOOL_UNAVAILABLE',
      message: expect.stringMatching(/cannot install micromamba: no release .*\nWhat to do: install micromamba/),
    });
    expect(cached()).toEqual([]);
  });

  test('a cache that cannot be written is told', async () => {
    client('micromamba', INSTALL);
    writeFileSync(join(home, '.cache'), '');
    await expect(obtain(['conda:store@16'])).rejects.toThrow(/cannot write .*\nWhat to do: .*XDG_CACHE_HOME/);
  });
});

describe('go:', () => {
  const go = (packageName: string) => `case "$1 $2" in
  "list -f") echo ${packageName} v1.2.0;;
  build*) while [ "$1" != -o ]; do shift; done; echo built > "$2";;
esac`;
  const NATS = 'go:github.com/nats-io/nats-server/v2';

  test('builds once, and then needs no Go', async () => {
    client('go', go('main'));
    const programs = await obtain(['go:example.com/store/v2@latest']);
    expect(programs).toMatchObject([{ name: 'store', version: '1.2.0', source: 'go' }]);
    expect(readFileSync(join(programs[0]!.folder, 'store'), 'utf8')).toBe('built\n');
    rmSync(join(home, 'bin/go'));
    expect(await obtain(['go:example.com/store/v2@latest'])).toEqual(programs);
    await expect(obtain(['go:example.com/other/store@latest'])).rejects.toThrow('What to do: install Go');
  });

  test("the catalogue's version comes from the catalogue, whatever is on the PATH", async () => {
    writeExecutable(home, '.cache/gameday/tools/nats/2.15.2/nats-server', fakeBinary('nats-server: v2.15.2'));
    writeExecutable(home, 'bin/nats-server', fakeBinary('nats-server: v2.12.1'));
    const folder = join(home, '.cache/gameday/tools/nats/2.15.2');
    expect(await obtain([`${NATS}@v2.15.2`])).toEqual([
      { name: 'nats-server', version: '2.15.2', source: 'go', folder },
    ]);
    await expect(obtain([`${NATS}@v2.14.0`])).rejects.toThrow('there is no go on the PATH');
  });

  test.each([
    [
      'a version that cannot be had',
      '[ "$1" != version ] || exit 0; echo "go: invalid version: unknown revision v9.0.0" >&2; exit 1',
      /go get failed: go: invalid version: unknown revision v9.0.0\nWhat to do: check the package, the version/,
    ],
    ['a library', go('store'), /example.com\/store is a library\nWhat to do: name the package with the program/],
    [
      'a failed build',
      `[ "$1" != build ] || { echo "main.go:1: syntax error" >&2; exit 1; }\n${go('main')}`,
      /go build failed: main.go:1: syntax error\nWhat to do: choose a version/,
    ],
  ])('%s is told, and leaves nothing', async (_, script, message) => {
    client('go', script);
    await expect(obtain(['go:example.com/store@v9.0.0'])).rejects.toThrow(message);
    expect(cached()).toEqual([]);
  });
});

describe('a plain name', () => {
  test('has the version that it tells, and leaves the PATH as it is', async () => {
    writeExecutable(home, 'bin/stored', fakeBinary('Store server v=7.0.15 sha=0'));
    writeExecutable(home, 'bin/shy', '#!/bin/sh\necho usage of 1.2; exit 2\n');
    const programs = await obtain(['stored', 'shy']);
    expect(programs.map(({ version }) => version)).toEqual(['7.0.15', undefined]);
    expect(programFolders(programs)).toEqual([]);
  });

  test('is the one that the nodes will find, if a package has it too', async () => {
    client('micromamba', INSTALL);
    writeExecutable(home, 'bin/stored', fakeBinary('store 7.0.15'));
    expect((await obtain(['stored', 'conda:store@16'])).at(-1)).toMatchObject({ name: 'stored', version: '16.4.1' });
  });

  test('that is not on the PATH is told', async () => {
    await expect(obtain(['stored'])).rejects.toThrow(/there is no stored on the PATH\nWhat to do: install it/);
  });
});
