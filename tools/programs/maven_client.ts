/** Asks the user's own `mvn`, with the user's settings, for artifacts and all that they need at run time. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { runClient } from '../client.ts';
import { Deadline } from '../deadline.ts';
import { findOnPath } from '../locate.ts';
import type { MavenName } from './name.ts';
import { type InstallContext, Unobtainable } from './types.ts';

/** It runs on Maven 3.6.3 and Java 8, and on later ones. */
const GOAL = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath';
const PROJECT = 'gameday:programs:jar:1';
const STEP_INTERVAL_MS = 1000;

/**
 * Returns the jars in Maven's local repository, in the order of the class path.
 * @param folders of the manifest's other programs, which may bring Maven or Java
 */
export async function resolveJars(
  wanted: readonly MavenName[],
  folders: readonly string[],
  { surroundings, signal, onStep }: InstallContext,
): Promise<string[]> {
  // The user's own Maven and Java come first, since they trust the certificate of the user's mirror.
  const PATH = [surroundings.environment.PATH, ...folders].filter(Boolean).join(delimiter);
  const environment = { ...surroundings.environment, PATH };
  const mvn = await findOnPath('mvn', { ...surroundings, environment });
  if (mvn === undefined)
    throw new Unobtainable(
      'there is no mvn on the PATH',
      "install Maven 3.6.3 or later, or add conda:maven to the manifest's `programs`",
    );
  const limit = surroundings.limits.download;
  using deadline = new Deadline(signal, limit, `${mvn} did not finish within ${limit / 60_000} minutes`);
  const project = await mkdtemp(join(tmpdir(), 'gameday-maven-'));
  const startedAt = Date.now();
  const show = () => onStep('downloading', `with mvn (${Math.round((Date.now() - startedAt) / 1000)} s)`);
  show();
  const timer = setInterval(show, STEP_INTERVAL_MS);
  try {
    const list = join(project, 'class_path');
    await writeFile(join(project, 'pom.xml'), projectFile(wanted));
    // Maven runs what the nearest `.mvn` above the project says, and any user can make /tmp/.mvn.
    await mkdir(join(project, '.mvn'));
    // Without `--update-snapshots`, Maven remembers for a day that it did not find an artifact.
    const flags = ['--batch-mode', '--quiet', '--update-snapshots', '-DincludeScope=runtime'];
    const options = { environment, workingDirectory: project, signal: deadline.signal };
    const { code, output, errors } = await runClient(mvn, [...flags, `-Dmdep.outputFile=${list}`, GOAL], options);
    if (code !== 0) throw new Error(`mvn failed: ${complaintIn([...output, ...errors])}`);
    return (await readFile(list, 'utf8')).trim().split(delimiter);
  } catch (error) {
    throw new Unobtainable(
      (error as Error).message,
      "check the coordinates and the version, the network, and the mirrors in Maven's settings.xml",
    );
  } finally {
    clearInterval(timer);
    await rm(project, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** The parts of a name hold nothing that XML would have to escape. */
function projectFile(wanted: readonly MavenName[]): string {
  const elements = (values: Readonly<Record<string, string | undefined>>) =>
    Object.entries(values)
      .map(([tag, value]) => (value === undefined ? '' : `<${tag}>${value}</${tag}>`))
      .join('');
  const dependencies = wanted.map(({ group, name, version, classifier }) =>
    elements({ dependency: elements({ groupId: group, artifactId: name, version, classifier }) }),
  );
  const own = { modelVersion: '4.0.0', groupId: 'gameday', artifactId: 'programs', version: '1' };
  return elements({ project: elements({ ...own, dependencies: dependencies.join('\n') }) });
}

/** Returns Maven's reason, without its general advice and without the project, which means nothing to the user. */
function complaintIn(coloured: readonly string[]): string {
  const lines = coloured.map((line) => stripVTControlCharacters(line)).filter(Boolean);
  const errors = lines.filter((line) => line.startsWith('[ERROR]')).map((line) => line.slice('[ERROR]'.length).trim());
  const end = errors.findIndex((line) => line.includes('-> [Help'));
  const reason = errors.length === 0 ? lines.slice(0, 2) : errors.slice(0, end < 0 ? 4 : Math.min(end + 1, 4));
  const text = reason
    .join(' ')
    .replace(/^Failed to execute goal .*?on project programs: /, '')
    .replace(new RegExp(`Could not (resolve|collect) dependencies for project ${PROJECT}:? `), '')
    .replace(/\s*-> \[Help \d+\]/, '');
  return text || 'it gave no reason';
}
