/** The systems, commands and backends that come with Gameday. Like a user's manifest, they are loaded by path, so no room imports them. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CommandModule } from '../api/commands.ts';
import type { System } from '../api/system.ts';
import { MODULE_ENDING, PROJECT_ROOT } from './installation.ts';

export interface BundledCommand {
  readonly summary: string;
  /** The command of the orchestrator after which the help lists this one. */
  readonly after: string;
  /** Whether a clone also has the command as a program of its own, in `bin/`. */
  readonly isProgram?: boolean;
  load(name: string): Promise<CommandModule>;
}

/** The exports of `services/index.ts`. */
export interface Bundle {
  readonly systems: Readonly<Record<string, () => Promise<{ readonly default: System }>>>;
  readonly commands: Readonly<Record<string, BundledCommand>>;
  /** Each resolves with a `Backend` of `orchestrator/run/backend.ts`. */
  readonly backends: readonly (() => Promise<object>)[];
}

/** Loads the bundle of this installation. */
export function loadBundle(): Promise<Bundle> {
  return import(pathToFileURL(join(PROJECT_ROOT, `services/index${MODULE_ENDING}`)).href);
}

/** Returns the absolute path of the manifest of a system that comes with this installation. */
export function bundledManifest(name: string): string {
  return join(PROJECT_ROOT, 'services', name, `system${MODULE_ENDING}`);
}

/** Loads the systems of a checkout of Gameday, which may be of an earlier release. */
export async function loadSystemsIn(checkout: string): Promise<Bundle['systems']> {
  return (await import(pathToFileURL(join(checkout, 'services/index.ts')).href)).systems;
}
