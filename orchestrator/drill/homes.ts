/**
 * The homes in which drills are looked for. None of the four systems has logs, transactions or `connect`, so the alerts about those are
 * drilled on `lines`, a store with planted defects that has a home of its own.
 */
import { join } from 'node:path';
import { MODULE_ENDING } from '../../basics/installation.ts';
import type { BackendChoice } from '../backends/choice.ts';
import type { Context } from '../commands/cli/context.ts';
import type { SetFlags } from '../commands/cli/flags.ts';
import { Systems } from '../inputs/manifest/systems.ts';
import { scenarioLoader } from '../inputs/project.ts';
import { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { LINES_HOME } from '../model/drill.ts';

/** A scenario, with the context in which it runs. */
export interface HomeScenario {
  readonly context: Context;
  readonly loaded: LoadedScenario;
}

type Load = (name: string) => Promise<HomeScenario>;

export class DrillHomes {
  readonly #context: Context;
  readonly #choice: BackendChoice;
  readonly #flags: SetFlags;
  readonly #linesCatalogue: ScenarioCatalogue;
  readonly #loadChosen: Load;
  #loadLines: Promise<Load> | undefined;

  /** @param context of the systems that the command line chooses */
  constructor(context: Context, choice: BackendChoice, flags: SetFlags) {
    this.#context = context;
    this.#choice = choice;
    this.#flags = flags;
    this.#linesCatalogue = new ScenarioCatalogue(join(context.root, LINES_HOME));
    this.#loadChosen = this.#loader(context);
  }

  /** The names of the chosen home's scenarios, and on request those of `lines`. */
  names({ withLines }: { readonly withLines: boolean }): Set<string> {
    const catalogues = [this.#context.catalogue, ...(withLines ? [this.#linesCatalogue] : [])];
    return new Set(catalogues.flatMap((catalogue) => catalogue.list().map(({ name }) => name)));
  }

  /** Reads and checks a scenario. The chosen home goes first. */
  async load(name: string): Promise<HomeScenario> {
    const isIn = (catalogue: ScenarioCatalogue) => catalogue.list().some((entry) => entry.name === name);
    if (!isIn(this.#linesCatalogue) || isIn(this.#context.catalogue)) return this.#loadChosen(name);
    this.#loadLines ??= this.#linesLoader();
    return (await this.#loadLines)(name);
  }

  /** Its runs are stored with the others, and not inside the installation. */
  async #linesLoader(): Promise<Load> {
    const { root, workingDirectory } = this.#context;
    const systems = await Systems.file(join(root, LINES_HOME, `system${MODULE_ENDING}`), workingDirectory);
    return this.#loader({ ...this.#context, systems: this.#choice.systems(systems), catalogue: this.#linesCatalogue });
  }

  /** The scenarios of a home share one loader, so that each system's rules are read and checked once. */
  #loader(context: Context): Load {
    const { root, systems, catalogue } = context;
    const loader = scenarioLoader(root, systems);
    return async (name) => {
      const [entry] = catalogue.find([name], systems.home);
      const options = this.#choice.scenarioOptions({ ci: true, timeScale: 1, set: this.#flags.set });
      return { context, loaded: await loader.load(entry!.file, options) };
    };
  }
}
