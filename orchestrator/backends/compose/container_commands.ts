/** Asks Docker how the containers of a run were started. */
import { docker } from '../../programs/docker.ts';
import type { StartedCommand } from '../../programs/process/started_commands.ts';
import { ofCopy } from './copy_place.ts';
import type { OwnCopy } from './own_copy.ts';

interface Inspected {
  readonly Path: string;
  readonly Args: readonly string[] | null;
  /** The id of the image. */
  readonly Image: string;
  readonly Config: { readonly Image: string; readonly Labels: Readonly<Record<string, string>> };
}

export async function containerCommands({ name, services }: OwnCopy): Promise<StartedCommand[]> {
  const ids = (await docker(['ps', '--all', '--quiet', ...ofCopy(name)])).split('\n').filter(Boolean);
  const inspected = ids.length === 0 ? [] : (JSON.parse(await docker(['inspect', ...ids])) as Inspected[]);
  const commands = inspected.map(({ Path, Args, Image, Config }) => {
    const service = Config.Labels['com.docker.compose.service']!;
    const { environment = {} } = services[service] ?? {};
    // Replicas share the image of the one that is built.
    const build = services[service]?.build ?? services[Config.Image.replace(`${name}-`, '')]?.build;
    return {
      name: `container ${service}`,
      image: build === undefined ? `${Config.Image} (${Image.slice(0, 19)})` : `built from ${build.context}/`,
      words: [Path, ...(Args ?? [])],
      environment: Object.fromEntries(Object.entries(environment).map(([key, value]) => [key, value ?? undefined])),
    };
  });
  return commands.sort((a, b) => a.name.localeCompare(b.name));
}
