import { moduleOf } from './build.ts';
import {
  catalogue,
  type Distribution,
  distributionOf,
  type GoDistribution,
  hasInstructions,
  isConda,
  isGo,
  isReleased,
  type ToolName,
  toolNames,
  variableOf,
} from './catalogue.ts';
import { findConda } from './conda.ts';
import { findGo, needOfModule } from './go_compiler.ts';
import { type Attempt, findOnPath, type LocatedTool, locate } from './locate.ts';
import { isSkippedInCi, releaseUrl, type Surroundings, thisMachine } from './surroundings.ts';

/** A row of `gameday doctor`. */
export interface SurveyRow {
  readonly name: ToolName;
  readonly variable: string;
  /** The version that Gameday's tests run. */
  readonly pinned: string;
  /** semver range that is accepted. */
  readonly accepts: string;
  readonly found?: LocatedTool;
  /** The places that were searched without finding the tool. */
  readonly attempts: readonly Attempt[];
  /** The steps that `obtain` would try next, in order; empty if the tool was found. */
  readonly next: readonly string[];
  /** Whether the tool was found, or a step in `next` can get it. */
  readonly obtainable: boolean;
}

interface Way {
  readonly text: string;
  readonly isOpen: boolean;
}

/** Paths of the programs that obtain tools; undefined where one is not installed. */
type Clients = Readonly<Record<'npm' | 'conda', string | undefined>>;

/** Locates each tool of the catalogue, without obtaining any. */
export async function survey(surroundings: Surroundings = thisMachine()): Promise<SurveyRow[]> {
  const clients: Clients = {
    npm: await findOnPath('npm', surroundings),
    conda: await findConda(surroundings),
  };
  return Promise.all(
    catalogue.flatMap(toolNames).map(async (name) => {
      const distribution = distributionOf(name);
      const { tool, attempts, final } = await locate(name, surroundings);
      const row = {
        name,
        variable: variableOf(name),
        pinned: distribution.version,
        accepts: distribution.accepts,
        attempts,
      };
      if (tool) return { ...row, found: tool, next: [], obtainable: true };
      if (final) return { ...row, next: [`unset ${row.variable}`], obtainable: false };
      const ways = await waysTo(distribution, surroundings, clients);
      return { ...row, next: ways.map(({ text }) => text), obtainable: ways.some(({ isOpen }) => isOpen) };
    }),
  );
}

async function waysTo(distribution: Distribution, surroundings: Surroundings, clients: Clients): Promise<Way[]> {
  const last = isGo(distribution)
    ? await wayToBuild(distribution, surroundings, clients)
    : lastWayTo(distribution, clients);
  if (!isReleased(distribution) || isSkippedInCi(distribution, surroundings)) return [last];
  const archive = distribution.release.archives[surroundings.platform];
  const text = archive
    ? `download ${releaseUrl(distribution, archive, surroundings)}`
    : `no release for ${surroundings.platform}: nothing to download`;
  return [{ text, isOpen: archive !== undefined }, last];
}

async function wayToBuild(distribution: GoDistribution, surroundings: Surroundings, { conda }: Clients): Promise<Way> {
  // Inside the module, Go might download a toolchain.
  const { version } = needOfModule(moduleOf(distribution));
  const context = { surroundings, signal: new AbortController().signal };
  const go = await findGo({ version }, context);
  if (typeof go !== 'string') return { text: `build it with ${go.path}, which takes minutes`, isOpen: true };
  if (conda) return { text: 'build it with Go from conda-forge, which takes minutes', isOpen: true };
  // From 1.21 on, Go fetches the toolchain that a module asks for.
  const older = await findGo({ version: '1.21' }, context);
  if (typeof older !== 'string' && surroundings.environment.GOTOOLCHAIN !== 'local')
    return { text: `build it with ${older.path}, which first has to download Go ${version}`, isOpen: true };
  return { text: `install Go ${version} or later (https://go.dev/dl) to build it`, isOpen: false };
}

function lastWayTo(distribution: Distribution, { npm, conda }: Clients): Way {
  if (isConda(distribution) && conda) return { text: `get it from conda-forge with ${conda}`, isOpen: true };
  if (hasInstructions(distribution)) return { text: `install it (${distribution.instructions})`, isOpen: false };
  const text = npm
    ? `get ${distribution.name} ${distribution.version} with npm`
    : 'npm is not installed: it comes with Node, https://nodejs.org';
  return { text, isOpen: npm !== undefined };
}
