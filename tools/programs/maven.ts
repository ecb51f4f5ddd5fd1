/** Installs artifacts from Maven as one class path, with a `java` that has it. */
import { createHash } from 'node:crypto';
import { chmod, copyFile, mkdir, stat, writeFile } from 'node:fs/promises';
import { basename, delimiter, dirname, join } from 'node:path';
import { cachedProgram } from '../receipts.ts';
import { findJava, type Java, releaseNeededBy, remedyForJava } from './java.ts';
import { resolveJars } from './maven_client.ts';
import type { MavenName } from './name.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

/**
 * Returns the first artifact as a program, whose folder serves them all.
 * @param folders of the manifest's other programs, which may bring Maven or Java
 */
export async function fromMaven(
  wanted: readonly [MavenName, ...MavenName[]],
  folders: readonly string[],
  context: InstallContext,
): Promise<Program> {
  refuseTwoVersions(wanted);
  const java = await findJava(folders, context);
  const resolve = () => resolveJars(wanted, folders, context);
  // A snapshot changes under its name, so Maven is asked each time, and the jars' dates are a part of the key.
  const fresh = wanted.some(({ version }) => version.endsWith('-SNAPSHOT')) ? await resolve() : undefined;
  const dates = await Promise.all((fresh ?? []).map(async (jar) => [jar, (await stat(jar)).mtimeMs]));
  const hash = createHash('sha256').update(JSON.stringify([wanted, java.path, java.release, dates]));
  const [{ name, version }] = wanted;
  const key = `${name}+${version}+${hash.digest('hex').slice(0, 12)}`;
  const install = async (place: string): Promise<Program> => {
    const jars = fresh ?? (await resolve());
    await refuseOldJava(wanted, jars, java);
    return { name, version, source: 'maven', folder: await fill(place, jars, java) };
  };
  const { folder } = await cachedProgram(`maven/${key}`, context, install);
  return { name, version, source: 'maven', folder, java: { version: java.version, folder: dirname(java.path) } };
}

/** Maven would take one of them with no more than a warning. */
function refuseTwoVersions(wanted: readonly MavenName[]): void {
  const versions = new Map<string, string>();
  for (const { group, name, classifier, version } of wanted) {
    const artifact = [group, name, classifier].join(':');
    const other = versions.get(artifact) ?? version;
    if (other !== version)
      throw new Unobtainable(
        `one class path cannot hold both ${other} and ${version} of ${name}`,
        'name one version, and make it a parameter to test another',
      );
    versions.set(artifact, version);
  }
}

async function refuseOldJava(wanted: readonly MavenName[], jars: readonly string[], java: Java): Promise<void> {
  for (const { name, version } of wanted) {
    // In the local repository, a jar lies in GROUP/ARTIFACT/VERSION.
    const own = jars.filter((jar) => dirname(jar).endsWith(`/${name}/${version}`));
    const needed = Math.max(0, ...(await Promise.all(own.map(releaseNeededBy))));
    if (needed > java.release)
      throw new Unobtainable(
        `${name} ${version} needs Java ${needed}, and ${java.path} is Java ${java.version}`,
        remedyForJava(needed),
      );
  }
}

/**
 * Copies the jars, since the local repository may be cleaned, or closed to a node's `user`. Modes are set whatever the umask is.
 * @returns the folder with `java`
 */
async function fill(place: string, jars: readonly string[], java: Java): Promise<string> {
  const [bin, lib] = [join(place, 'bin'), join(place, 'lib')];
  for (const folder of [place, bin, lib]) {
    await mkdir(folder);
    await chmod(folder, 0o755);
  }
  const copies: string[] = [];
  for (const [index, jar] of jars.entries()) {
    // Two groups may have an artifact of one name.
    const isTaken = copies.includes(join(lib, basename(jar)));
    const copy = join(lib, `${isTaken ? `${index}-` : ''}${basename(jar)}`);
    await copyFile(jar, copy);
    await chmod(copy, 0o644);
    copies.push(copy);
  }
  const script = [
    '#!/bin/sh',
    `CLASSPATH=${quoted(copies.join(delimiter))}\${CLASSPATH:+:$CLASSPATH}`,
    'export CLASSPATH',
    `exec ${quoted(java.path)} "$@"`,
  ];
  await writeFile(join(bin, 'java'), `${script.join('\n')}\n`);
  await chmod(join(bin, 'java'), 0o755);
  return bin;
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
