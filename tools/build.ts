/** Builds programs from Go modules: the pinned tools, those that a manifest names, and Gameday's own. */
import { mkdir } from 'node:fs/promises';
import { join, sep } from 'node:path';
import type { GoDistribution } from './catalogue.ts';
import { runClient } from './client.ts';
import { Deadline } from './deadline.ts';
import type { Environment } from './distribution.ts';
import { chooseGo, type Go, needOfModule } from './go_compiler.ts';
import type { InstallContext } from './programs/types.ts';

/** A module, with the Go that builds it. */
export interface GoModule extends InstallContext {
  /** The folder with `go.mod`. */
  readonly folder: string;
  readonly go: Go;
}

export interface Compilation extends Partial<Omit<GoDistribution['build'], 'module'>> {
  /** The main package of each binary, by the binary's name. */
  readonly binaries: Readonly<Record<string, string>>;
  readonly directory: string;
}

const STEP_INTERVAL_MS = 1000;
/** No time is estimated before this, because the first packages say little about the rest. */
const ESTIMATE_AFTER_S = 30;

/** The largest packages of Prometheus, each with its compile time in ordinary packages. Most of them come last. */
const LARGE: Readonly<Record<string, number>> = {
  runtime: 40,
  'github.com/pb33f/libopenapi/datamodel/high/base': 35,
  'github.com/pb33f/libopenapi/datamodel/high/v3': 70,
  'github.com/pb33f/libopenapi/datamodel/low/v3': 70,
  'github.com/prometheus/prometheus/cmd/prometheus': 70,
  'github.com/prometheus/prometheus/web': 60,
  'github.com/prometheus/prometheus/web/api/v1': 70,
};

/**
 * Runs the builds of one call of `obtain` one after the other: each uses all cores, and the next reuses the packages that both
 * need. The progress covers all builds.
 */
export class Builds {
  /** Import paths of the packages that are still to be compiled. */
  readonly #missing = new Set<string>();
  readonly #compiled = new Set<string>();
  #startedAt = 0;
  #last: Promise<void> = Promise.resolve();

  /** Builds the binaries into their directory. Throws an Error that says why it cannot; the caller removes the directory. */
  async build(module: GoModule, compilation: Compilation): Promise<void> {
    const { binaries, directory, tags = [], ldflags = '-s -w', unoptimised = [] } = compilation;
    const packages = Object.values(binaries);
    // With several packages `-o` must be a directory and binaries take the package's name; with one it is the file.
    const output = packages.length > 1 ? directory + sep : join(directory, Object.keys(binaries)[0]!);
    await mkdir(directory, { recursive: true });
    // The binaries hold no debugging information, so the compiler need not write any.
    const flags = ['-mod=readonly', '-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false', `-tags=${tags}`];
    // There are enough of these to keep all cores busy, and a compiler with one thread needs less processor time.
    flags.push(...unoptimised.map((pattern) => `-gcflags=${pattern}=-dwarf=false -N -l -c=1`));

    const template = '{{if .Stale}}{{.ImportPath}}{{end}}';
    const stale = await runGo(module, ['list', '-deps', '-f', template, ...flags, ...packages]);
    // Another build may have compiled some of them meanwhile.
    for (const name of stale) if (!this.#compiled.has(name)) this.#missing.add(name);

    const turn = this.#last.then(async () => {
      this.#startedAt ||= Date.now();
      const seconds = () => (Date.now() - this.#startedAt) / 1000;
      const show = () => module.onStep('building', describeBuild(this.#compiled, this.#missing, seconds()));
      const timer = setInterval(show, STEP_INTERVAL_MS);
      try {
        await runGo(module, ['build', '-v', ...flags, '-ldflags', ldflags, '-o', output, ...packages], (name) => {
          this.#count(name);
          show();
        });
      } finally {
        clearInterval(timer);
        for (const name of stale) this.#count(name);
      }
    });
    this.#last = turn.catch(() => {});
    await turn;
  }

  #count(name: string): void {
    if (this.#missing.delete(name)) this.#compiled.add(name);
  }
}

/**
 * Finds or obtains the Go that the module in `folder` asks for. Throws `Unobtainable`.
 * @param variables replace the user's
 */
export async function openModule(
  folder: string,
  context: InstallContext,
  variables: Environment = {},
): Promise<GoModule> {
  const surroundings = { ...context.surroundings, environment: { ...context.surroundings.environment, ...variables } };
  const own = { ...context, surroundings };
  return { ...own, folder, go: await chooseGo(needOfModule(folder), own) };
}

/** Returns the folder of the module that pins the distribution. */
export function moduleOf({ build }: GoDistribution): string {
  return join(import.meta.dirname, build.module);
}

/** Describes the progress: `from source, 412 of 1391 packages in 92 s, about 4 min left`. */
export function describeBuild(compiled: ReadonlySet<string>, missing: ReadonlySet<string>, seconds: number): string {
  const done = `from source, ${compiled.size} of ${compiled.size + missing.size} packages in ${Math.round(seconds)} s`;
  if (missing.size === 0) return `${done}, linking`;
  if (seconds < ESTIMATE_AFTER_S || compiled.size === 0) return done;
  return `${done}, about ${Math.ceil((seconds * weightedCount(missing)) / weightedCount(compiled) / 60)} min left`;
}

function weightedCount(packages: ReadonlySet<string>): number {
  return [...packages].reduce((sum, name) => sum + (LARGE[name] ?? 1), 0);
}

/**
 * Runs Go in a module, and resolves with the lines of its output. `onLine` gets the modules that it downloads and the packages
 * that it compiles. Throws an Error with Go's message.
 */
export async function runGo(
  { go, folder: cwd, surroundings, signal, onStep }: GoModule,
  parameters: readonly string[],
  onLine = (line: string) => onStep('building', `from source, ${line}`),
): Promise<readonly string[]> {
  const limit = surroundings.limits.build;
  using deadline = new Deadline(signal, limit, `not built within ${limit / 60_000} minutes`);
  const complaints: string[] = [];
  const { code, output } = await runClient(go.path, parameters, {
    workingDirectory: cwd,
    // With GOGC=400 the compiler needs a fifth less time for the large packages, and up to 800 MB for one.
    environment: {
      GOGC: '400',
      ...surroundings.environment,
      ...go.variables,
      CGO_ENABLED: '0',
      GOWORK: 'off',
    },
    signal: deadline.signal,
    onErrorLine(line) {
      if (line.startsWith('go: downloading ')) onLine(line.slice('go: '.length));
      else if (/^[\w.~-]+(\/[\w.~-]+)*$/.test(line)) onLine(line);
      else complaints.push(line);
    },
  });
  if (code !== 0) throw new Error(`go ${parameters[0]} in ${cwd} failed: ${complaints.slice(-5).join(' | ')}`);
  return output;
}
