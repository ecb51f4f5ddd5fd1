/** Writes the scenario, and if need be the manifest, for a k6 script on the command line. */
import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { type DataDirectory, makeFolder } from '../files/data_directory.ts';
import { replaceFile } from '../files/replace_file.ts';
import { readLayout } from '../inputs/compose/layout.ts';
import { adoptedFiles, scenarioName, scenarioText } from './adopted_files.ts';
import { adopt, readTeamRules, unfitAlerts } from './adoption.ts';
import { suggestedName } from './from_repository.ts';
import { checkedTargets, type Surroundings } from './options.ts';
import { Repository } from './repository.ts';
import { assertAddressable } from './script_choice.ts';
import { summarize } from './summary.ts';
import type { Summary } from './writing.ts';

const FOLDER = 'scripts';

interface ScriptSurroundings extends Surroundings {
  /** The data directory, into which the files are written. */
  readonly data: DataDirectory;
}

/** Writes a manifest that describes the working directory as `init` would. */
export async function writeScriptManifest(
  surroundings: ScriptSurroundings,
  script: string,
  givenTargets: readonly string[] | undefined,
): Promise<{ readonly file: string; readonly summary: Summary }> {
  const { workingDirectory: folder } = surroundings;
  const home = placeFor(surroundings, folder);
  const targets = givenTargets && checkedTargets(givenTargets);
  // Credentials stay on the command line, from which the run takes the targets.
  const request = {
    home,
    workingDirectory: folder,
    script,
    targets: targets?.map((url) => url.replace(/\/\/[^/]*@/, '//')),
  };
  const adoption = await adopt(request, new Repository(folder));
  const name = suggestedName(adoption, folder, surroundings.takenNames);
  const [manifest] = adoptedFiles(name, home, adoption);
  const file = write(surroundings, join(home, manifest!.path), manifest!.text);
  return { file, summary: summarize(surroundings, name, adoption) };
}

/** Writes a scenario in which the script makes the load, and returns its path. */
export async function writeScriptScenario(
  surroundings: ScriptSurroundings,
  manifest: SystemManifest,
  home: string,
  script: string,
): Promise<string> {
  const { name, compose, metrics, files, environment } = manifest;
  const layout = compose && (await readLayout({ compose, metrics }, home));
  const targets = manifest.elsewhere?.targets?.filter((target) => typeof target === 'string');
  if (environment === undefined)
    assertAddressable(script, { project: layout?.project, targets }, surroundings.workingDirectory);
  const rules = readTeamRules(files.rules.map((file) => join(home, file)));
  const unfit = unfitAlerts(rules);
  const file = join(placeFor(surroundings, `${home} ${script}`), `${scenarioName(script)}.yaml`);
  return write(surroundings, file, scenarioText({ system: name, home, script, unfit }));
}

/** Returns a separate folder for each key, since projects may share a data directory. */
function placeFor({ data }: ScriptSurroundings, key: string): string {
  return join(data.base, FOLDER, createHash('sha256').update(key).digest('hex').slice(0, 8));
}

function write({ data }: ScriptSurroundings, file: string, text: string): string {
  data.make();
  makeFolder(dirname(file));
  replaceFile(file, text);
  return file;
}
