/** Leads the exporters whose addresses are in the code of a user's programs, or stops before they send the run's data away. */

import { dirname, relative, resolve } from 'node:path';
import {
  type CodeFile,
  CodeSearch,
  type FixedAddress,
  LET_IT_READ,
  leadDefaults,
  SCRIPT,
  unledExporter,
} from '../../inputs/telemetry/in_code.ts';
import type { Leading, LedVariables, Variables } from '../../inputs/telemetry/variables.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { isLoopbackName } from '../../model/routes.ts';
import { type Entrance, openEntrance, relayTo } from '../../programs/relay.ts';
import type { ClusterDriver } from '../../run/index.ts';
import { COLLECTOR_VARIABLE } from '../collector_command.ts';

interface Program {
  /** The words of its command line that may be paths. */
  readonly paths: readonly string[];
  readonly environment: Variables;
  /** Whether a variable or an option gives it an address, which frameworks prefer to that of a file of settings. */
  readonly isToldWhere: boolean;
}

/**
 * Sets the variables whose defaults are outside addresses.
 * @throws USAGE for an address that nothing replaces, unless `withExportersInCode` takes its port
 */
export function leadCode(
  { paths, environment, isToldWhere }: Program,
  leading: Leading,
  { home, codeSearch }: Pick<ClusterOptions, 'home' | 'codeSearch'>,
): LedVariables {
  if (codeSearch === undefined) return { variables: {}, notes: [], warnings: [] };
  const named = paths.filter((path) => /\.\w+$/.test(path)).map((path) => resolve(home, path));
  const beside = named.filter((path) => SCRIPT.test(path) && relative(home, path).startsWith('..')).map(dirname);
  const ofHome = codeSearch.below(home);
  const places = [home, ...named, ...beside.filter((folder) => !folder.includes('node_modules'))];
  const all = new Map(places.flatMap((path) => codeSearch.below(path)).map((file) => [file.path, file]));
  const files = [...all.values()].filter(isCode);
  const led = leadDefaults(files, environment, leading);
  for (const { path, isSource, addresses } of files)
    for (const found of addresses) {
      if (found.variable !== undefined || leading.stays?.(found.address, true)) continue;
      if (isLoopbackName(found.address.host) && ofHome.some((file) => file.path === path)) continue;
      if (found.isCertain && (isSource || !isToldWhere)) throw unledExporter(found);
      led.warnings.push(mayExport(found));
    }
  return led;
}

/**
 * Returns a driver that takes for the run the ports of loopback to which the code exports, such as 4317, if they are free.
 * @param hasOwnNetwork whether each node has a loopback of its own, where nothing listens
 */
export function withExportersInCode(driver: ClusterDriver, hasOwnNetwork: boolean): ClusterDriver {
  const entrances: Entrance[] = [];
  const start: ClusterDriver['start'] = async (options, run) => {
    if (!options.leadsExporters) return driver.start(options, run);
    const codeSearch = new CodeSearch();
    const local = codeSearch
      .below(options.home)
      .filter(isCode)
      .flatMap(({ addresses }) => addresses)
      .filter(({ address, variable }) => isLoopbackName(address.host) && variable === undefined);
    const tell = (kind: 'notes' | 'warnings', text: string) =>
      options.onLed?.(options.manifest.name, { notes: [], warnings: [], [kind]: [text] });
    if (hasOwnNetwork) {
      for (const { where } of local)
        tell('warnings', `cannot reach the run at the address in ${where}: ${LET_IT_READ}`);
      return driver.start({ ...options, codeSearch }, run);
    }
    const open = ({ address }: FixedAddress) =>
      openEntrance('127.0.0.1', address.port, (socket) => relayTo(Number(new URL(options.otlpEndpoint!).port), socket));
    const free = new Map<number, FixedAddress>();
    for (const found of local) {
      const entrance = await open(found).catch(() => undefined);
      entrance?.close();
      if (entrance !== undefined) free.set(found.address.port, found);
      else if (found.isCertain) throw unledExporter(found);
      else tell('warnings', mayExport(found));
    }
    // The ports are for a member, if one is a collector. Trials run side by side, and keep no pushes.
    let isWanted = options.onLed !== undefined;
    const onLed: ClusterOptions['onLed'] = (name, led) => {
      if (led.variables?.[COLLECTOR_VARIABLE] !== undefined) isWanted = false;
      options.onLed?.(name, led);
    };
    const cluster = await driver.start({ ...options, codeSearch, onLed }, run);
    for (const [port, found] of isWanted ? free : []) {
      const entrance = await open(found).catch(() => undefined);
      if (entrance === undefined) continue;
      entrances.push(entrance);
      tell('notes', `sends to the run at localhost:${port} (${found.where})`);
    }
    return cluster;
  };
  const close = async () => {
    for (const entrance of entrances.splice(0)) entrance.close();
    await driver.close?.();
  };
  return { ...driver, start, close };
}

/** The variables of `.env` are led as those of the shell are. */
function isCode({ path }: CodeFile): boolean {
  return !path.endsWith('.env');
}

function mayExport({ where, address: { host, port } }: FixedAddress): string {
  return `may export to ${host}:${port}, as ${where} says: ${LET_IT_READ}`;
}
