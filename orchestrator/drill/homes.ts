/**
 * The homes in which drills are looked for. None of the four systems has logs, transactions or `connect`, so the alerts
 * about those are drilled on `lines`, a store with planted defects that has a home of its own.
 */
import { join } from 'node:path';
import { MODULE_ENDING } from '../../basics/installation.ts';
import { Systems } from '../inputs/manifest/systems.ts';
import { scenarioLoader } from '../inputs/project.ts';
import { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { LINES_HOME } from '../model/drill.ts';
import type { Engine, Home } from '../run/index.ts';
import { healthyBeside } from './plan.ts';

/** A scenario, with the home in which it runs. */
export interface HomeScenario {
  /** Its name as the annotation `drill` writes it, such as `kv/drills/healthy`. */
  readonly name: string;
  readonly home: Home;
  readonly loaded: LoadedScenario;
}

type Load = (name: string) => Promise<HomeScenario>;

export class DrillHomes {
  readonly #engine: Engine;
  readonly #linesCatalogue: ScenarioCatalogue;
  readonly #loadChosen: Load;
  #loadLines: Promise<Load> | undefined;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#linesCatalogue = new ScenarioCatalogue(join(engine.root, LINES_HOME));
    this.#loadChosen = this.#loader({ systems: engine.systems, catalogue: engine.catalogue });
  }

  /** Returns the names of the chosen home's scenarios, and on request those of `lines`. */
  names({ withLines }: { readonly withLines: boolean }): Set<string> {
    const catalogues = [this.#engine.catalogue, ...(withLines ? [this.#linesCatalogue] : [])];
    return new Set(catalogues.flatMap((catalogue) => catalogue.list().map(({ name }) => name)));
  }

  /** Reads and checks a scenario. If both homes have it, that of the chosen home is taken. */
  async load(name: string): Promise<HomeScenario> {
    const isIn = (catalogue: ScenarioCatalogue) => catalogue.list().some((entry) => entry.name === name);
    if (!isIn(this.#linesCatalogue) || isIn(this.#engine.catalogue)) return this.#loadChosen(name);
    this.#loadLines ??= this.#linesLoader();
    return (await this.#loadLines)(name);
  }

  /**
   * Names the run without a fault that a drill is compared with: `healthy` in its folder, or else the system's default
   * scenario.
   */
  healthyFor({ name, home, loaded }: HomeScenario): string {
    const beside = healthyBeside(name);
    return home.catalogue.has(beside) ? beside : loaded.manifest.defaultScenario;
  }

  async #linesLoader(): Promise<Load> {
    const { root, workingDirectory } = this.#engine;
    const systems = await Systems.file(join(root, LINES_HOME, `system${MODULE_ENDING}`), workingDirectory);
    return this.#loader({ systems: this.#engine.onBackend(systems), catalogue: this.#linesCatalogue });
  }

  /** The scenarios of a home share one loader, so that each system's rules are read and checked once. */
  #loader(home: Home): Load {
    const { root, scenarioOptions } = this.#engine;
    const loader = scenarioLoader(root, home.systems);
    return async (name) => {
      const [entry] = home.catalogue.find([name], home.systems.home);
      return { name, home, loaded: await loader.load(entry!.file, scenarioOptions) };
    };
  }
}
