/** Finds the files that belong to a Grafana binary. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import type { Environment } from '../../../tools/distribution.ts';
import { packageHome } from '../../../tools/grafana.ts';
import type { ObtainedTool } from '../../../tools/obtain.ts';
import { cacheDirectory } from '../../../tools/places.mjs';
import { GamedayError } from '../../model/error.ts';

export interface Installation {
  readonly binary: string;
  /** Grafana's `--homepath`: the folder with its defaults and its web pages. */
  readonly home: string;
  /** Set if Grafana must download its plugin for Prometheus: the folder that keeps it for the next time. */
  readonly pluginCache?: string;
}

/** @throws PROCESS_START if the binary's files are not found */
export function installationOf(
  { path, version }: Pick<ObtainedTool, 'path' | 'version'>,
  environment: Environment,
): Installation {
  const prefix = dirname(dirname(realpathSync(path)));
  // An archive and the deb and rpm packages have `bin` in the home. Homebrew, Nix and Arch Linux have `share` next to it.
  const places = [prefix, join(prefix, 'share/grafana'), packageHome(environment)];
  const home = places.find((place) => existsSync(join(place, 'conf/defaults.ini')));
  if (home === undefined) {
    throw new GamedayError(
      'PROCESS_START',
      `${path} needs its conf/defaults.ini, which is in none of ${places.join(', ')}: set GRAFANA_HOME to the folder that has it`,
    );
  }
  // From 13.2 on, the data source is a plugin. Releases bring it along, and a build from source, as Homebrew's, does not.
  const hasPlugin = satisfies(version, '<13.2') || existsSync(join(home, 'data/plugins-bundled/prometheus'));
  const pluginCache = hasPlugin ? undefined : join(cacheDirectory(environment), 'grafana', `plugins-${version}`);
  return { binary: path, home, pluginCache };
}
