/** The fields that the manifests of the four systems have in common. */
import { join } from 'node:path';
import type { System } from '../../api/system.ts';
import { PROJECT_ROOT } from '../../basics/installation.ts';

/** Matches the files that no node imports or reads: documents, tests, and a system's commands and model. */
const INERT = /\.md$|\.test\.ts$|^services\/[^/]+\/(?:commands|model)\//;
/** All that a node imports beside its system's own folder. Up to 0.4, `kit/` held the first three. */
const SHARED = ['services/kit/', 'api/', 'basics/', 'kit/', 'package.json', 'package-lock.json'];
const COLLECTOR_VARIABLES = ['OTEL_EXPORTER_OTLP_ENDPOINT', 'OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'];

export function commonFields(name: string, environment = process.env) {
  const folder = `services/${name}/`;
  const hosts = COLLECTOR_VARIABLES.flatMap((variable) => URL.parse(environment[variable] ?? '')?.host || []);
  // A full name may end in a dot, which `allow` does not take.
  const collectors = hosts.map((host) => host.replace(/\.(?=:|$)/, ''));
  return {
    // The nodes push no metrics, and load OpenTelemetry only if they are traced.
    exporters: 'keep',
    ...(collectors.length > 0 && { allow: collectors }),
    isAffectedBy: (file: string) => !INERT.test(file) && [folder, ...SHARED].some((part) => file.startsWith(part)),
    async previousRelease(directory: string) {
      // This is imported late, because it needs the package `tar`.
      const { obtainPreviousVersion } = await import('./previous_version.ts');
      const { version, ref, root } = await obtainPreviousVersion(PROJECT_ROOT, directory);
      return { version, ref, manifest: join(root, folder, 'system.ts') };
    },
  } satisfies Partial<System>;
}
