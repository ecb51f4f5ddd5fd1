/**
 * Lets a build use the image that another service builds. The copy gives that image a tag of its own, so `FROM shop-base`
 * would find nothing, or an image of an earlier build. Such a build gets a Dockerfile that names the copy's tag.
 */

import { copyFileSync, existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { byName } from '../../../basics/by_name.ts';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { unescaped } from '../../inputs/compose/dollars.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import type { Service } from '../../inputs/compose/project.ts';
import { replicasOf } from '../../inputs/compose/services.ts';
import { imageOf, type OwnCopy } from './own_copy.ts';

type Build = NonNullable<Service['build']>;

/** Matches the word that names an image or a stage after `FROM`, `COPY --from=` or `--mount=…,from=`. */
const SOURCE = /(?<=^[ \t]*FROM[ \t]+(?:--\S+[ \t]+)*)(?!--)\S+|(?<=(?:--|[, ]|=)from=)[^\s,]+/gim;

/**
 * @param folder takes the changed Dockerfiles
 * @returns the copy, and the services whose images others need, in the order in which to build them
 */
export function withBaseImages(copy: OwnCopy, layout: Layout, folder: string): { copy: OwnCopy; bases: string[] } {
  const services = byName(copy.services);
  const builders = buildersByTag(layout);
  const seen = new Set<string>();
  const bases = new Set<string>();
  const need = (name: string): string => {
    // A service without replicas is only there to be built.
    services[name] ??= { ...imageOf(name, 0, { layout, name: copy.name }), scale: 0, network_mode: 'none' };
    visit(name);
    bases.add(name);
    return services[name]!.image!;
  };
  const visit = (name: string): void => {
    if (seen.has(name)) return;
    seen.add(name);
    const { build, image = '' } = services[name]!;
    const tagOf = (source: string) => {
      const builder = builders.get(fullTag(source));
      // A service may give its image the tag of the one that it starts from.
      const isOwn = tagsOf(name, layout).includes(fullTag(source)) && build !== undefined;
      return builder === undefined || isOwn ? undefined : need(builder);
    };
    if (build === undefined) {
      const tag = tagOf(image);
      if (tag !== undefined) services[name] = { ...services[name], image: tag, pull_policy: 'never' };
      return;
    }
    for (const context of Object.values(build.additional_contexts ?? {})) {
      const other = /^service:(.+)/.exec(context)?.[1];
      if (other !== undefined && layout.project.services[other]?.build !== undefined) need(other);
    }
    services[name] = { ...services[name], build: withSources(build, tagOf, join(folder, `${name}.Dockerfile`)) };
  };
  const inCopy = (image: string | undefined) => {
    const builder = builders.get(fullTag(image ?? ''));
    return builder === undefined ? image : need(builder);
  };
  for (const name of Object.keys(copy.services)) {
    visit(name);
    services[name] = withOtherImages(services[name]!, inCopy);
  }
  return { copy: { ...copy, services }, bases: [...bases] };
}

/** Replaces the images that a service names in `pre_start` and in its mounts. */
function withOtherImages(service: Service, replace: (image: string | undefined) => string | undefined): Service {
  return {
    ...service,
    pre_start: service.pre_start?.map((hook) => ({ ...hook, image: replace(hook.image) })),
    volumes: service.volumes?.map((each) => (each.type === 'image' ? { ...each, source: replace(each.source) } : each)),
  };
}

/** Lists the images that `docker compose up` would build. */
function buildersByTag(layout: Layout): Map<string, string> {
  const built = Object.entries(layout.project.services).filter(
    ([name, service]) => layout.started.includes(name) || (replicasOf(service) === 0 && !service.profiles?.length),
  );
  return new Map(built.flatMap(([name]) => tagsOf(name, layout).map((tag) => [tag, name] as const)));
}

function tagsOf(name: string, { project }: Layout): string[] {
  const { build, image = `${project.name}-${name}` } = project.services[name] ?? {};
  return build === undefined ? [] : [image, ...(build.tags ?? [])].map(fullTag);
}

function fullTag(image: string): string {
  return /:[^/]*$/.test(image) ? image : `${image}:latest`;
}

/** Returns the build with a Dockerfile at `file`, if `tagOf` replaces one of its images. A remote Dockerfile is not read. */
function withSources(build: Build, tagOf: (image: string) => string | undefined, file: string): Build {
  const { dockerfile_inline: inline, ...rest } = build;
  const original = resolve(build.context ?? '.', build.dockerfile ?? 'Dockerfile');
  const text = inline === undefined ? textOrEmpty(original) : unescaped(inline);
  const stages = [...text.matchAll(/^[ \t]*FROM\s.*\sAS[ \t]+(\S+)/gim)].map(([, stage]) => stage);
  const changed = text.replaceAll(SOURCE, (word) => {
    const source = expanded(word, text, build);
    return (stages.includes(source) ? undefined : tagOf(source)) ?? word;
  });
  if (changed === text) return build;
  writeFileSync(file, changed);
  if (existsSync(`${original}.dockerignore`)) copyFileSync(`${original}.dockerignore`, `${file}.dockerignore`);
  return { ...rest, dockerfile: file };
}

/** Fills in the build's arguments, or else the Dockerfile's defaults. */
function expanded(word: string, dockerfile: string, { args = {} }: Build): string {
  return word.replaceAll(/\$(?:\{(\w+)(?::-([^}]*))?\}|(\w+))/g, (_, braced, fallback = '', name = braced) => {
    const preset = new RegExp(`^[ \\t]*ARG[ \\t]+${name}=["']?([^\\s"']*)`, 'm').exec(dockerfile)?.[1];
    return (args[name] ?? preset) || fallback;
  });
}
