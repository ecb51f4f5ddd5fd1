/** Obtains programs with stand-ins for Maven and Java. `tests/examples/kafka.long.test.ts` uses the real ones. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';
import { globSync } from 'tinyglobby';
import { until } from '../../basics/until.ts';
import { thisMachine } from '../surroundings.ts';
import { folderForEachTest, writeExecutable } from '../testing/folders.ts';
import { obtainPrograms, programFolders } from './obtain.ts';
import type { Program } from './types.ts';

const home = folderForEachTest();
const STORE = 'maven:org.example:store@1.0';

function obtain(names: readonly string[], variables = {}, signal = new AbortController().signal) {
  const environment = { HOME: home, PATH: join(home, 'bin'), ...variables };
  return obtainPrograms(names, { surroundings: { ...thisMachine(), environment }, signal });
}

/** It tells its version as Java does, and otherwise prints how it was called. */
const javaScript = (folder: string, version: string) => `#!/bin/sh
[ "$2" != -version ] || { printf '    java.home = %s\\n    java.version = ${version}\\n' "${folder}" >&2; exit; }
printf '%s\\n' ${version} "$CLASSPATH" "$@"`;
const java = (folder: string, version: string) => writeExecutable(folder, 'bin/java', javaScript(folder, version));

function maven(script: string): void {
  const notes = 'PATH=/usr/bin:/bin; cat pom.xml >> "$HOME/calls"; echo >> "$HOME/calls"; pwd > "$HOME/project"';
  writeExecutable(home, 'bin/mvn', `#!/bin/sh\n${notes}\n${script}\n`);
}

/** Puts jars into the local repository, with classes for these releases of Java, and lets Maven answer with them. */
async function resolvesTo(jars: Readonly<Record<string, readonly number[]>>): Promise<string[]> {
  const files = [];
  for (const [path, releases] of Object.entries(jars)) {
    const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false });
    for (const release of releases)
      await zip.add(
        `C${release}.class`,
        new Uint8ArrayReader(Uint8Array.of(202, 254, 186, 190, 0, 0, 0, release + 44)),
      );
    const file = join(home, '.m2', path, `${path.split('/').slice(-2).join('-')}.jar`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, await zip.close(), { mode: 0o600 });
    files.push(file);
  }
  maven(`for word; do case $word in -Dmdep.outputFile=*) echo '${files.join(':')}' > "\${word#*=}";; esac; done`);
  return files;
}

function run(programs: readonly Program[], words: readonly string[] = [], variables = {}) {
  const env = { PATH: programFolders(programs).join(':'), ...variables };
  const [version, classPath = '', ...rest] = execFileSync('java', words, { env, encoding: 'utf8' }).trim().split('\n');
  return { version, classPath: classPath.split(':'), words: rest };
}

const note = (name: string) => readFileSync(join(home, name), 'utf8').trim();
const cached = () => globSync('*', { cwd: join(home, '.cache/gameday/tools/programs/maven'), onlyFiles: false });

beforeEach(() => void java(home, '17.0.2'));

test('all artifacts are resolved together, and `java` has them in the order of Maven', async () => {
  await resolvesTo({ 'example/store/1.0': [17], 'other/core/1': [8], 'example/core/1': [8], 'example/log/2': [8] });
  const names = [STORE, 'maven:org.example:log:2:all'];
  const programs = await obtain(names);
  expect(programs).toMatchObject([
    { name: 'store', version: '1.0', source: 'maven', java: { version: '17.0.2' } },
    { name: 'log', version: '2', source: 'maven' },
  ]);
  expect(note('calls').match(/<project>/g)).toHaveLength(1);
  expect(note('calls')).toMatch(/>store<.*>1\.0<.*\n.*>log<.*<classifier>all</);
  expect(existsSync(note('project'))).toBe(false);

  rmSync(join(home, '.m2'), { recursive: true });
  rmSync(join(home, 'bin/mvn'));
  expect(await obtain(names)).toEqual(programs);
  const { classPath, words } = run(programs, ['a.Main', 'two words'], { CLASSPATH: home });
  expect(words).toEqual(['a.Main', 'two words']);
  expect(classPath.filter(existsSync).map((path) => basename(path))).toEqual([
    ...['store-1.0.jar', 'core-1.jar', '2-core-1.jar', 'log-2.jar'],
    basename(home),
  ]);
});

test('two versions work side by side, but not on one class path', async () => {
  await resolvesTo({ 'example/store/1.0': [17] });
  const old = await obtain([STORE]);
  await resolvesTo({ 'example/store/2.0': [17] });
  const next = await obtain(['maven:org.example:store@2.0']);
  const jars = [old, next].flatMap((programs) => run(programs).classPath.filter(existsSync));
  expect(jars.map((jar) => basename(jar))).toEqual(['store-1.0.jar', 'store-2.0.jar']);
  await expect(obtain([STORE, 'maven:org.example:store@2.0'])).rejects.toThrow('cannot hold both 1.0 and 2.0 of store');
});

test('others may read the jars, whatever their mode was', async () => {
  await resolvesTo({ 'example/store/1.0': [17] });
  const [jar] = run(await obtain([STORE], { XDG_CACHE_HOME: join(home, "Ann's cache") })).classPath;
  expect(statSync(jar!).mode & 0o777).toBe(0o644);
});

test('a snapshot that was built again is taken again', async () => {
  const [jar] = await resolvesTo({ 'example/store/1-SNAPSHOT': [17] });
  const names = ['maven:org.example:store@1-SNAPSHOT'];
  const first = await obtain(names);
  expect(await obtain(names)).toEqual(first);
  await resolvesTo({ 'example/store/1-SNAPSHOT': [11, 17] });
  utimesSync(jar!, 1000, 1000);
  expect(readFileSync(run(await obtain(names)).classPath[0]!)).toEqual(readFileSync(jar!));
});

test("the manifest's Java comes before JAVA_HOME's, and that before the PATH's", async () => {
  await resolvesTo({ 'example/store/1.0': [17] });
  const JAVA_HOME = join(home, 'jdk');
  java(JAVA_HOME, '21.0.1');
  java(join(home, 'package'), '25');
  writeExecutable(
    home,
    'bin/micromamba',
    `#!/bin/sh\nPATH=/usr/bin:/bin; mkdir -p "$4/conda-meta"; cp -r "$HOME/package/bin" "$4"
    echo '{"version": "25"}' > "$4/conda-meta/openjdk-25-0.json"`,
  );
  expect(run(await obtain([STORE])).version).toBe('17.0.2');
  const ofHome = await obtain([STORE], { JAVA_HOME });
  expect([run(ofHome).version, programFolders(ofHome).at(-1)]).toEqual(['21.0.1', join(JAVA_HOME, 'bin')]);
  const ofManifest = run(await obtain(['conda:openjdk@25', STORE], { JAVA_HOME }));
  expect(ofManifest).toMatchObject({ version: '25', classPath: [expect.stringContaining('store-1.0.jar')] });
});

test('a Java that is too old is told, but optional classes for a later one do no harm', async () => {
  java(home, '1.8.0_402');
  await resolvesTo({ 'example/store/1.0': [19] });
  await expect(obtain([STORE])).rejects.toThrow(
    /store 1\.0 needs Java 19, and .*java is Java 1\.8\.0_402\nWhat to do: install Java 19 .* conda:openjdk@21 /,
  );
  expect(cached()).toEqual([]);
  await resolvesTo({ 'example/store/1.0': [21, 8], 'example/extra/1': [21] });
  expect(await obtain([STORE])).toHaveLength(1);
});

test('a missing or broken Java, and a missing Maven, are told', async () => {
  await expect(obtain([STORE])).rejects.toThrow(/there is no mvn on the PATH\nWhat to do: install Maven/);
  await expect(obtain([STORE], { JAVA_HOME: join(home, 'gone') })).rejects.toThrow(/gone, which does not exist/);
  writeExecutable(home, 'bin/java', '#!/bin/sh\necho Unable to locate a Java Runtime. >&2; exit 1');
  await expect(obtain([STORE])).rejects.toThrow(/java does not run: Unable to locate a Java Runtime/);
  rmSync(join(home, 'bin/java'));
  await expect(obtain([STORE])).rejects.toThrow(/there is no java on the PATH\nWhat to do: install Java/);
});

test("unknown coordinates are told in Maven's words, without its general advice", async () => {
  const reason = 'Could not find artifact org.example:store:jar:1.0 in central';
  maven(`echo "[ERROR] Failed to execute goal on project programs: Could not resolve dependencies for project gameday:programs:jar:1: ${reason} -> [Help 1]
[ERROR]
[ERROR] Re-run Maven using the -X switch to enable full debug logging."; exit 1`);
  await expect(obtain([STORE])).rejects.toMatchObject({
    code: 'TOOL_UNAVAILABLE',
    message: expect.stringContaining(
      `cannot install ${STORE}: mvn failed: ${reason}\nWhat to do: check the coordinates`,
    ),
  });
  expect(cached()).toEqual([]);
});

test('Ctrl-C ends Maven and leaves nothing', async () => {
  maven('echo $$ > "$HOME/pid"; touch "$HOME/waits"; sleep 600');
  const interruption = new AbortController();
  const obtaining = obtain([STORE], {}, interruption.signal);
  await until(() => existsSync(join(home, 'waits')), { what: 'Maven' });
  interruption.abort(new Error('interrupted'));
  await expect(obtaining).rejects.toThrow(/^interrupted$/);
  expect(() => process.kill(Number(note('pid')), 0)).toThrow('ESRCH');
  expect([cached(), existsSync(note('project'))]).toEqual([[], false]);
});

test('the project has a `.mvn` of its own, so that Maven takes none from the folders above it', async () => {
  maven('[ -d .mvn ] && echo "[ERROR] has its own"; exit 1');
  await expect(obtain([STORE])).rejects.toThrow('has its own');
});
