/** Builds tools from the Go modules that are pinned in this folder. */
import { spawn } from 'node:child_process';
import { join, sep } from 'node:path';
import { createInterface } from 'node:readline';
import type { GoDistribution, ToolName } from './catalogue.ts';
import { Patience } from './patience.ts';
import type { Surroundings } from './surroundings.ts';

export interface BuildOptions {
  readonly surroundings: Surroundings;
  readonly signal: AbortSignal;
  /** How far it is, in words for a person; at least once a second while Go compiles. */
  readonly onStep: (step: string) => void;
}

const STEP_INTERVAL_MS = 1000;
/** The first packages say little about the rest. */
const ESTIMATE_AFTER_S = 30;

/** The largest packages of Prometheus: each takes as long as so many others. Most of them come last. */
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
 * The builds of one call of `obtain`. They run one after the other: each uses all cores, and the next one finds compiled what
 * both need. Progress is about all of them.
 */
export class Builds {
  /** Import paths of the packages that are still to be compiled. */
  readonly #missing = new Set<string>();
  readonly #compiled = new Set<string>();
  #startedAt = 0;
  #last: Promise<void> = Promise.resolve();

  /** Builds tools of one distribution into `directory`. Throws an Error that says why it cannot; the caller removes the directory. */
  async build(
    go: string,
    distribution: GoDistribution,
    tools: readonly ToolName[],
    directory: string,
    options: BuildOptions,
  ): Promise<void> {
    const { module, tags, ldflags, cgo } = distribution.build;
    const packages = tools.map((tool) => distribution.tools[tool]?.goPackage ?? '');
    // The binaries hold no debugging information, so the compiler need not write any.
    const flags = ['-mod=readonly', '-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false', `-tags=${tags}`];
    const run = (parameters: readonly string[], onLine: (line: string) => void) =>
      runGo(go, parameters, { cwd: join(import.meta.dirname, module), cgo }, onLine, options);

    const template = '{{if .Stale}}{{.ImportPath}}{{end}}';
    const onDownload = (module: string) => options.onStep(`from source, ${module}`);
    const stale = await run(['list', '-deps', '-f', template, ...flags, ...packages], onDownload);
    // Another build may have compiled some of them meanwhile.
    for (const name of stale) if (!this.#compiled.has(name)) this.#missing.add(name);

    // With several packages `-o` must be a directory and binaries take the package's name; with one it is the file.
    const output = packages.length > 1 ? directory + sep : join(directory, tools[0] ?? '');
    const turn = this.#last.then(async () => {
      this.#startedAt ||= Date.now();
      const seconds = () => (Date.now() - this.#startedAt) / 1000;
      const show = () => options.onStep(describeBuild(this.#compiled, this.#missing, seconds()));
      const timer = setInterval(show, STEP_INTERVAL_MS);
      try {
        await run(['build', '-v', ...flags, '-ldflags', ldflags, '-o', output, ...packages], (name) => {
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

/** `from source, 412 of 1391 packages in 92 s, about 4 min left` */
export function describeBuild(compiled: ReadonlySet<string>, missing: ReadonlySet<string>, seconds: number): string {
  const done = `from source, ${compiled.size} of ${compiled.size + missing.size} packages in ${Math.round(seconds)} s`;
  if (missing.size === 0) return `${done}, linking`;
  if (seconds < ESTIMATE_AFTER_S || compiled.size === 0) return done;
  return `${done}, about ${Math.ceil((seconds * workOf(missing)) / workOf(compiled) / 60)} min left`;
}

function workOf(packages: ReadonlySet<string>): number {
  return [...packages].reduce((sum, name) => sum + (LARGE[name] ?? 1), 0);
}

/**
 * Runs Go in a module. `onLine` gets the modules that it downloads and the packages that it compiles. Resolves with the lines
 * of its output; throws an Error with what it complained about.
 */
async function runGo(
  go: string,
  parameters: readonly string[],
  { cwd, cgo }: { readonly cwd: string; readonly cgo: boolean | undefined },
  onLine: (line: string) => void,
  { surroundings, signal }: BuildOptions,
): Promise<string[]> {
  signal.throwIfAborted();
  const limit = surroundings.limits.build;
  const patience = new Patience(signal, limit, `not built within ${limit / 60_000} minutes`);
  try {
    // Go's own children (compile, link) share its process group, so that an abort ends them all.
    const child = spawn(go, parameters, {
      cwd,
      // The compiler collects garbage less often: a fifth less time for the large packages, and up to 800 MB for one.
      env: { GOGC: '400', ...surroundings.environment, CGO_ENABLED: cgo ? '1' : '0', GOWORK: 'off' },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    const end = () => child.pid && endGroup(child.pid);
    patience.signal.addEventListener('abort', end, { once: true });
    const output: string[] = [];
    const complaints: string[] = [];
    createInterface({ input: child.stdout }).on('line', (line) => line && output.push(line));
    createInterface({ input: child.stderr }).on('line', (line) => {
      if (line.startsWith('go: downloading ')) onLine(line.slice('go: '.length));
      else if (/^[\w.~-]+(\/[\w.~-]+)*$/.test(line)) onLine(line);
      else if (line.trim()) complaints.push(line.trim());
    });
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', resolve);
    });
    patience.signal.throwIfAborted();
    if (code !== 0) throw new Error(`go ${parameters[0]} in ${cwd} failed: ${complaints.slice(-5).join(' | ')}`);
    return output;
  } finally {
    patience.end();
  }
}

function endGroup(leader: number): void {
  try {
    process.kill(-leader, 'SIGTERM');
  } catch {
    // It has ended by itself.
  }
}
