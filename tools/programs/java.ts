/** Finds the Java that runs programs from Maven, and reads which release a jar needs. */
import { existsSync, openAsBlob } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { runClient } from '../client.ts';
import { findOnPath } from '../locate.ts';
import { type InstallContext, Unobtainable } from './types.ts';

export interface Java {
  /** The binary, without symbolic links. */
  readonly path: string;
  /** Such as `17.0.15` or `1.8.0`. */
  readonly version: string;
  /** Such as 17 or 8. */
  readonly release: number;
}

/** A class file of Java 17 has the major version 61 (The Java Virtual Machine Specification, section 4.1). */
const MAJOR_VERSION_OFFSET = 44;
const CLASSES_READ = 20;

export function remedyForJava(release?: number): string {
  const [java, conda] = release === undefined ? ['Java', ''] : [`Java ${release} or later`, `@${nextLts(release)}`];
  return `install ${java} and set JAVA_HOME to it, or add conda:openjdk${conda} to the manifest's \`programs\``;
}

/** conda-forge has the releases with long-term support: 8, 11, 17, and then every fourth. */
function nextLts(release: number): number {
  return [8, 11].find((each) => release <= each) ?? 17 + 4 * Math.max(0, Math.ceil((release - 17) / 4));
}

/** Returns the Java of the manifest's other programs, in `folders`, or else the one that Maven takes: JAVA_HOME's, or the PATH's. */
export async function findJava(folders: readonly string[], { surroundings, signal }: InstallContext): Promise<Java> {
  const { environment } = surroundings;
  const within = (PATH: string | undefined) => findOnPath('java', { ...surroundings, environment: { PATH } });
  const { JAVA_HOME } = environment;
  const found =
    (await within(folders.join(delimiter))) ?? (await within(JAVA_HOME ? join(JAVA_HOME, 'bin') : environment.PATH));
  if (found === undefined)
    throw new Unobtainable(
      JAVA_HOME
        ? `JAVA_HOME is ${JAVA_HOME}, which ${existsSync(JAVA_HOME) ? 'has no bin/java' : 'does not exist'}`
        : 'there is no java on the PATH',
      remedyForJava(),
    );
  const { code, output, errors } = await runClient(found, ['-XshowSettings:properties', '-version'], {
    environment,
    signal,
  });
  const lines = [...errors, ...output];
  const property = (name: string) => lines.find((line) => line.startsWith(`${name} = `))?.slice(name.length + 3);
  const [home, version] = [property('java.home'), property('java.version')];
  if (code !== 0 || home === undefined || version === undefined)
    throw new Unobtainable(`${found} does not run: ${lines[0] ?? 'it gave no reason'}`, remedyForJava());
  // What was found may be a version manager's script, which picks another Java in another folder or for another user.
  const path = await realpath(join(home, 'bin/java')).catch(() => found);
  return { path, version, release: Number.parseInt(version.replace(/^1\./, ''), 10) };
}

/**
 * Returns the oldest release of Java that loads any of the jar's first classes; 0 if it has none. The newest would be too strict,
 * since a jar may hold optional classes for later releases.
 */
export async function releaseNeededBy(jar: string): Promise<number> {
  const { BlobReader, Uint8ArrayWriter, ZipReader } = await import('@zip.js/zip.js');
  const reader = new ZipReader(new BlobReader(await openAsBlob(jar)), { useWebWorkers: false });
  const releases: number[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (entry.directory || !/^(?!META-INF\/|module-info).*\.class$/.test(entry.filename)) continue;
      const bytes = Buffer.from(await entry.getData(new Uint8ArrayWriter()));
      releases.push(bytes.readUInt16BE(6) - MAJOR_VERSION_OFFSET);
      if (releases.length === CLASSES_READ) break;
    }
  } catch (error) {
    throw new Unobtainable(
      `cannot read ${jar}: ${(error as Error).message}`,
      'delete it, so that Maven downloads it again',
    );
  } finally {
    await reader.close();
  }
  return releases.length === 0 ? 0 : Math.min(...releases);
}
