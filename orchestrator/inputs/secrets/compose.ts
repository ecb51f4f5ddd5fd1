/** Learns the secrets of a Compose project: those in its settings, and in the files that it gives to its services. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { knownSecrets } from '../../../basics/secrets/mask.ts';
import { isSecretFile, learnFileText } from '../../../basics/secrets/secret_files.ts';
import { COMPOSE_SECRET } from '../../model/secret.ts';
import type { ComposeProject, Service } from '../compose/project.ts';
import { isFields } from '../compose/yaml_file.ts';
import { learnFile, learnSecretFilesOf } from './files.ts';

const CONFIGURATION = /\.(conf|config|cnf|cfg|ini|properties|toml|ya?ml|json|xml|hcl|acl|sql|sh|template)$/;
/** An exporter mounts these to watch the machine. They are not the project's. */
const OF_MACHINE = /^\/(etc|home|Users|usr|var|tmp)?\/?$|^\/(proc|sys|dev|run|var\/(run|lib|log))(\/|$)/;
/** A mounted folder may hold a database, so only this many of its entries are looked at, the topmost first. */
const ENTRIES_MAX = 500;

/** An entry of `secrets` or `configs`. */
interface Grant {
  readonly file?: string;
  readonly content?: string;
  readonly environment?: string;
}

/** @param files the project's Compose files */
export function learnComposeProject(project: ComposeProject, files: readonly string[]): void {
  const secrets = knownSecrets();
  secrets.keepReadable([project.name, COMPOSE_SECRET.placeholder]);
  for (const [name, { image, hostname, container_name }] of Object.entries(project.services))
    secrets.keepReadable([name, image, hostname, container_name]);
  for (const file of files) learnFile(join(dirname(file), '.env'));
  for (const service of Object.values(project.services)) learnService(service);
  for (const kind of ['secrets', 'configs']) {
    const grants: unknown = Reflect.get(project, kind);
    for (const [name, grant] of Object.entries(isFields(grants) ? grants : {})) {
      const { file, content, environment = '' } = (grant ?? {}) as Grant;
      if (file !== undefined) learnFile(file, kind === 'secrets');
      else learnFileText(name, content ?? process.env[environment] ?? '', kind === 'secrets');
    }
  }
}

/** Compose has already put the variables of `env_file` into `environment`. */
function learnService(service: Service): void {
  const binds = (service.volumes ?? []).flatMap(({ type, source, target }) =>
    type === 'bind' && source !== undefined && !OF_MACHINE.test(source) ? [{ source, target }] : [],
  );
  const locate = (path: string) =>
    binds.flatMap(({ source, target }) => {
      const below = posix.relative(target, posix.resolve(target, path));
      return below.startsWith('..') ? [] : [join(source, below)];
    });
  knownSecrets().learnData(service);
  // Without the program's name, `--auth` and `-p` say nothing.
  knownSecrets().learnWords([service.image ?? '', service.entrypoint ?? [], service.command ?? []].flat());
  learnSecretFilesOf(JSON.stringify(service), locate);
  for (const { source, target } of binds) {
    learnFile(source, isSecretFile(target), locate);
    for (const file of configurationFiles(source)) learnFile(file, false, locate);
  }
}

function configurationFiles(folder: string): string[] {
  const entriesOf = (path: string) => orUndefined(() => readdirSync(path, { withFileTypes: true })) ?? [];
  const files: string[] = [];
  const folders = [folder];
  for (const parent of folders)
    for (const entry of entriesOf(parent).slice(0, ENTRIES_MAX - files.length - folders.length)) {
      const path = join(parent, entry.name);
      if (!entry.isDirectory()) files.push(path);
      else if (!['node_modules', '.git', '.gameday'].includes(basename(path))) folders.push(path);
    }
  return files.filter((file) => CONFIGURATION.test(file) || isSecretFile(file));
}
