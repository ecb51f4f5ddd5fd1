/** The types that describe a tool and the distribution that it comes from. */

export type ToolName =
  | 'k6'
  | 'prometheus'
  | 'promtool'
  | 'toxiproxy-server'
  | 'etcd'
  | 'nats-server'
  | 'alertmanager'
  | 'amtool'
  | 'otelcol-contrib'
  | 'jaeger'
  | 'grafana'
  | 'micromamba'
  | 'helm'
  | 'kubectl'
  | 'rocksdb';

export type Environment = Readonly<Record<string, string | undefined>>;

/** How one tool of a distribution is asked for its version. */
export interface Tool {
  readonly versionArguments: readonly string[];
  /** The first group is the version, without a leading `v`. */
  readonly versionPattern: RegExp;
  /**
   * Set when the tool is no program but a package that Node loads: its folder in the distribution. Node is started with
   * `versionArguments` and that folder.
   */
  readonly folder?: string;
  /** The program's path in the distribution; by default its name. */
  readonly file?: string;
  /** Where a package of the system puts the program. It is looked for there if it is not on the PATH. */
  readonly packaged?: (environment: Environment) => string;
  /** The program to run instead of the one at `path`, which may be a package's wrapper. */
  readonly unwrap?: (path: string, environment: Environment) => Promise<string>;
  /** Tests a binary of another version than the pinned one. Resolves with why it fails, or with undefined if it passes. */
  readonly selfTest?: (
    binary: { readonly path: string; readonly version: string },
    environment: Environment,
    signal: AbortSignal,
  ) => Promise<string | undefined>;
}

/** A set of tools that are obtained together. */
export interface Source<T extends Tool> {
  readonly name: string;
  /** The version that is obtained when none is found. */
  readonly version: string;
  /** semver range of what is accepted from the PATH and the cache. */
  readonly accepts: string;
  readonly tools: Readonly<Partial<Record<ToolName, T>>>;
}

/** An npm package, pinned in `tools/<name>/package.json`. */
export type NpmDistribution = Source<Tool>;

/** A web site with releases. */
export interface Site {
  readonly url: string;
  /** The environment variable with the URL of a mirror, which has the same paths. */
  readonly mirrorVariable: string;
}

export interface Release {
  /** The site with the release; GitHub by default. */
  readonly site?: Site;
  /** The release's folder on that site. */
  readonly path: string;
  /** Lines of `<sha256>  <file>`, published with the release. Without it, each archive has its sum in `<archive>.sha256`. */
  readonly checksums?: string;
  /**
   * By `<process.platform>-<process.arch>`. Binaries lie in the archive, or in its one top folder; a file that is neither `.tar.gz` nor
   * `.zip` is the one binary itself.
   */
  readonly archives: Readonly<Record<string, string>>;
  /** Set when the program needs the other files of its `.tar.gz`: the name under which the archive's top folder is kept. */
  readonly tree?: string;
}

/** A program that is taken from its release or not at all. */
export interface BinaryDistribution extends Source<Tool> {
  readonly release: Release;
  /** URL of the page on how to install it. */
  readonly instructions: string;
}

/** A program that is only taken as a binary: its release, or else the package of conda-forge. */
export interface CondaDistribution extends Source<Tool> {
  readonly release: Release;
  /** The package in the pinned version, as conda writes it. */
  readonly conda: string;
  /** URL of the page on how to install it. */
  readonly instructions: string;
}

/** A large program that only serves people who watch a run. It is not downloaded in CI. */
export interface OptionalDistribution extends BinaryDistribution {
  readonly isOptional: true;
}

/** Programs written in Go: one release archive, or built from the module in `tools/<name>/`. */
export interface GoDistribution extends Source<Tool & { readonly goPackage: string }> {
  readonly release: Release;
  readonly build: {
    /** Folder of `tools/` whose go.mod and go.sum pin it. */
    readonly module: string;
    readonly tags: readonly string[];
    readonly ldflags: string;
    /** Patterns of packages that are linked but hardly run. They compile faster without optimisation. */
    readonly unoptimised?: readonly string[];
  };
}
