/** Keeps the exporters whose addresses are in a service's code away from the outside. */

import { isIP } from 'node:net';
import { posix, relative } from 'node:path';
import { isCollector, variablesOf } from '../../../inputs/compose/collectors.ts';
import { copiedInto, fileAt, type Mounted, mountedIn } from '../../../inputs/compose/container_files.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import type { ConfigurationFile } from '../../../inputs/compose/named_hosts.ts';
import { destinationOf, INTAKE } from '../../../inputs/compose/telemetry.ts';
import {
  type CodeFile,
  type CodeSearch,
  type FixedAddress,
  LET_IT_READ,
  leadDefaults,
  SCRIPT,
  unledExporter,
} from '../../../inputs/telemetry/in_code.ts';
import { type LedVariables, leadText, type Variables } from '../../../inputs/telemetry/variables.ts';
import type { HostPort } from '../../../model/routes.ts';
import { isMachine } from '../reach/machine.ts';

export interface LedCode extends LedVariables {
  /** The new texts, with the hosts that they no longer name. */
  readonly files: readonly (ConfigurationFile & { readonly hosts: readonly string[] })[];
  /** The host names that are to lead nowhere. */
  readonly blocked: readonly string[];
}

export const NO_CODE: LedCode = { files: [], blocked: [], variables: {}, notes: [], warnings: [] };

interface Options {
  readonly search: CodeSearch;
  /** Set if a service may run another image than that of its build, whose files must stay as they are. */
  readonly hasOtherImages: boolean;
}

/**
 * A file that is mounted, or a script that the Dockerfile copies, is covered by one that names the run. For all that a build may
 * compile, the host's name is blocked.
 * @throws USAGE if neither is possible
 */
export function leadCode(
  layout: Layout,
  name: string,
  ofImage: Variables | undefined,
  { search, hasOtherImages }: Options,
): LedCode {
  const { project, started } = layout;
  const service = project.services[name]!;
  if (isCollector(service, project)) return NO_CODE;
  // The stand-in has the names of the stores, so code changes only where nothing else helps.
  const stays = (address: HostPort) => !['outside', 'traces'].includes(destinationOf(layout, name, address));
  const leading = { intake: INTAKE.url, stays };
  const [mounted, copied] = [mountedIn(service), hasOtherImages ? [] : copiedInto(service)];
  const placed = (mount: Mounted, files: readonly CodeFile[]) =>
    files
      .map((file) => ({ ...file, target: posix.join(mount.target, relative(mount.source!, file.path)) }))
      .filter(({ path, target }) => (fileAt(mounted, target)?.source ?? path) === path);
  const built = service.build?.context === undefined ? [] : search.below(service.build.context);
  const scriptsIn = ({ source }: Mounted) =>
    built.filter(({ path }) => SCRIPT.test(path) && !relative(source!, path).startsWith('..'));
  const covered = [
    ...mounted.flatMap((mount) => placed(mount, search.below(mount.source!))),
    ...copied.flatMap((mount) => placed(mount, scriptsIn(mount))),
  ];
  const files = [...new Map(covered.map((file) => [file.target, file])).values()].map(
    ({ target, text, addresses }) => ({
      target,
      where: posix.basename(target),
      ...leadText(text, leading, addresses.filter(isFixed)),
    }),
  );
  const hosts = new Hosts(project, started);
  const blocked = new Set<string>();
  const warnings: string[] = [];
  for (const { path, isSource, addresses } of built)
    for (const found of addresses.filter(isFixed)) {
      const { address, where } = found;
      if (stays(address) || hosts.behind(address).length > 0) continue;
      // The service may need other ports of this machine.
      const canBlock = !isIP(address.host.replaceAll(/[[\]]/g, '')) && !isMachine(address.host);
      // A build may also have put a script into a bundle.
      if (canBlock) blocked.add(address.host);
      if (covered.some((file) => file.path === path)) continue;
      if (!canBlock && found.isCertain && isSource) throw unledExporter(found);
      const outcome = canBlock ? `cannot reach ${address.host} in the run` : `may export to ${address.host}`;
      warnings.push(`${outcome}, an address from ${where} in its build: ${LET_IT_READ}`);
    }
  const defaults = leadDefaults([...covered, ...built], { ...ofImage, ...variablesOf(service) }, leading);
  return { ...defaults, files, blocked: [...blocked], warnings };
}

function isFixed({ variable }: FixedAddress): boolean {
  return variable === undefined;
}
