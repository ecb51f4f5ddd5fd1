/** Checks that all nodes report the same version, and that the manifest accepts it. */

import satisfies from 'semver/functions/satisfies.js';
import valid from 'semver/functions/valid.js';
import type { SystemRelease } from '../../api/system.ts';
import { messageOf } from '../../basics/message_of.ts';
import { within } from '../../basics/within.ts';
import { GamedayError } from '../model/error.ts';

const RELEASE_MS = 10_000;

/**
 * Returns the version that all nodes share.
 * @throws RELEASE_MISMATCH with each node's version
 */
export async function releaseOf(
  nodes: readonly { readonly index: number; readonly url: string }[],
  release: SystemRelease,
  signal?: AbortSignal,
): Promise<string> {
  const versions = await Promise.all(
    nodes.map(async ({ index, url }) => {
      const version = await within(RELEASE_MS, '`release.of`', () => release.of(url), signal).catch(
        (error: unknown) => {
          signal?.throwIfAborted();
          throw new GamedayError(
            'RELEASE_MISMATCH',
            `cannot read the version of node ${index} (${url}): ${messageOf(error)}`,
          );
        },
      );
      return { who: `node ${index} (${url})`, version };
    }),
  );
  const each = versions.map(({ who, version }) => `${who} is ${version}`).join('\n');
  const [first] = versions;
  if (versions.some(({ version }) => version !== first!.version))
    throw new GamedayError(
      'RELEASE_MISMATCH',
      `the nodes run different versions, but must all run the same one\n${each}`,
    );
  if (valid(first!.version) === null)
    throw new GamedayError(
      'RELEASE_MISMATCH',
      `\`release.of\` of the manifest returned "${first!.version}": expected a version such as 3.6.8\n${each}`,
    );
  if (!satisfies(first!.version, release.accepts, { includePrerelease: true }))
    throw new GamedayError(
      'RELEASE_MISMATCH',
      `the manifest accepts only versions ${release.accepts}: start one of those, or change \`release.accepts\`\n${each}`,
    );
  return first!.version;
}
