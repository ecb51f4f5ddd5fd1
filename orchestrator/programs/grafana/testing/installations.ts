/** Installs the stand-in for Grafana as each of Grafana's ways of installation lays out its files. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { create } from 'tar';
import { grafana } from '../../../../tools/grafana.ts';

function write(file: string, text: string): string {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}

function writeBinary(file: string, version: string): string {
  const script = [
    '#!/bin/sh',
    `if [ "$*" = --version ]; then echo "grafana version ${version}"; exit; fi`,
    `STAND_IN_VERSION=${version} exec "${process.execPath}" "${join(import.meta.dirname, 'stand_in.ts')}" "$@"`,
  ];
  return write(file, `${script.join('\n')}\n`);
}

function writeHome(home: string): void {
  for (const file of ['conf/defaults.ini', 'public/views/index.html']) write(join(home, file), '');
}

/** Installs an unpacked release, and returns its binary. */
export function installRelease(home: string, version = grafana.version): string {
  writeHome(home);
  write(join(home, 'data/plugins-bundled/prometheus/plugin.json'), '{}');
  return writeBinary(join(home, 'bin/grafana'), version);
}

/** Returns the release's `.tar.gz`, made in `folder`. */
export async function packRelease(folder: string): Promise<Buffer> {
  const top = `grafana-${grafana.version}`;
  installRelease(join(folder, top));
  const file = join(folder, 'release.tar.gz');
  await create({ file, cwd: folder, gzip: true }, [top]);
  return readFileSync(file);
}

/** Homebrew builds from source, so there are no bundled plugins. Returns the folder for the PATH. */
export function installHomebrew(prefix: string, version: string): string {
  const keg = join(prefix, 'Cellar/grafana', version);
  writeHome(join(keg, 'share/grafana'));
  mkdirSync(join(prefix, 'bin'));
  symlinkSync(writeBinary(join(keg, 'bin/grafana'), version), join(prefix, 'bin/grafana'));
  return join(prefix, 'bin');
}

/**
 * Installs the deb package below `root`. Its wrapper fails, as it does for a user who is not root. Returns the folder for the
 * PATH.
 */
export function installDeb(root: string, version: string): string {
  const home = join(root, 'usr/share/grafana');
  installRelease(home, version);
  const wrapper = [
    '#! /usr/bin/env bash',
    `GRAFANA_HOME="\${GRAFANA_HOME:-${home}}"`,
    'echo "open /etc/grafana/grafana.ini: permission denied" >&2; exit 1',
  ];
  return dirname(write(join(root, 'usr/sbin/grafana'), `${wrapper.join('\n')}\n`));
}
