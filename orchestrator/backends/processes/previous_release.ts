/** `start_from: previous`: asks the manifest for the release before this one. */
import { dirname, join } from 'node:path';
import type { System, SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunContext } from '../../context/run_context.ts';
import { completeManifest } from '../../inputs/manifest/complete.ts';
import { importUserModule } from '../../inputs/manifest/user_module.ts';
import { GamedayError } from '../../model/error.ts';

/**
 * Returns the manifest that starts the nodes, if the scenario starts from the previous release. It is not validated, since it
 * may have been written for an earlier Gameday.
 * @throws PREVIOUS_VERSION
 */
export async function earlierManifest({ options, journal }: RunContext): Promise<SystemManifest | undefined> {
  const { loaded, directories } = options;
  if (loaded.scenario.startFrom === undefined) return undefined;
  try {
    const { version, ref, manifest: file } = await loaded.manifest.previousRelease!(join(directories.base, 'versions'));
    if (![version, ref, file].every((each) => typeof each === 'string'))
      throw new Error('`previousRelease` must resolve with the texts `version`, `ref` and `manifest`');
    journal.update({ startedFrom: { version, ref } });
    const exported = (await importUserModule(file)).default as System | undefined;
    const manifest = exported && completeManifest(exported, dirname(file));
    if (manifest?.start === undefined) throw new Error(`${file} exports no manifest with \`start\``);
    return manifest;
  } catch (error) {
    throw new GamedayError('PREVIOUS_VERSION', `cannot start from the previous release: ${messageOf(error)}`);
  }
}
