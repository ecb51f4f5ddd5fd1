/** Writes the scenario, and if need be the manifest, for a k6 script on the command line. */
import { createHash } from 'node:crypto';
import { basename, dirname, join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { readLayout } from '../../inputs/compose/layout.ts';
import { adoptedFiles, scenarioName, scenarioText } from '../../inputs/init/adopted_files.ts';
import { adopt, assertAddressable } from '../../inputs/init/adoption.ts';
import { Repository } from '../../inputs/init/search.ts';
import { readTeamRules, unfitAlerts } from '../../inputs/init/team_rules.ts';
import { GamedayError } from '../../model/error.ts';
import { nameOf, summaryOf } from '../init/from_repository.ts';
import { checkedTargets } from '../init/options.ts';
import { type Context, isInside, MANIFEST, note } from './context.ts';
import type { SystemFlags } from './system_choice.ts';

const FOLDER = 'scripts';

export interface Flags extends SystemFlags {
  readonly targets?: readonly string[];
}

export function needsScenario(word: string): GamedayError {
  return new GamedayError(
    'USAGE',
    `${word} is a script, and Gameday's own systems run scenarios: \`gameday list\` shows them`,
  );
}

/** Describes the repository as `init` would. @returns the manifest's path */
export async function writeManifest(context: Context, script: string, flags: Flags): Promise<string> {
  const { workingDirectory: folder } = context;
  if (isInside(context) && flags.targets === undefined) throw needsScenario(basename(script));
  const home = placeFor(context, folder);
  const targets = flags.targets && checkedTargets(flags.targets);
  // Credentials stay on the command line, from which the run takes the targets.
  const request = {
    home,
    workingDirectory: folder,
    script,
    targets: targets?.map((url) => url.replace(/\/\/[^/]*@/, '//')),
  };
  const adoption = await adopt(request, new Repository(folder));
  const [manifest] = adoptedFiles(nameOf(adoption, folder, context.systems.names()), home, adoption);
  note(
    context,
    `There is no ${MANIFEST} here, so this is used; \`gameday init\` keeps it:\n${summaryOf(context, adoption)}\n`,
  );
  return write(context, join(home, MANIFEST), manifest!.text);
}

export async function writeScenario(
  context: Context,
  manifest: SystemManifest,
  home: string,
  script: string,
): Promise<string> {
  const { name, compose, metrics, files, environment } = manifest;
  const layout = compose && (await readLayout({ compose, metrics }, home));
  if (environment === undefined) assertAddressable(script, layout?.project, context.workingDirectory);
  const rules = readTeamRules(files.rules.map((file) => join(home, file)));
  const unfit = unfitAlerts(rules, layout?.scrapes.map(({ labels }) => labels) ?? [{ job: name }]);
  const file = join(placeFor(context, `${home} ${script}`), `${scenarioName(script)}.yaml`);
  return write(context, file, scenarioText({ system: name, home, script, unfit }));
}

/** A folder of its own for each key, since projects may share a data directory. */
function placeFor({ directories }: Context, key: string): string {
  return join(directories.data.base, FOLDER, createHash('sha256').update(key).digest('hex').slice(0, 8));
}

function write({ directories }: Context, file: string, text: string): string {
  directories.data.make();
  makeFolder(dirname(file));
  replaceFile(file, text);
  return file;
}
