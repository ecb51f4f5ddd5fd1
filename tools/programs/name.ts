/** Parses the names in a manifest's `programs`. */

export type ProgramName = CondaName | GoName | MavenName | PathName;

export interface CondaName {
  readonly from: 'conda';
  readonly name: string;
  /** The first parts of a version are enough: `16` is the newest 16.x. */
  readonly version: string | undefined;
}

export interface GoName {
  readonly from: 'go';
  /** The import path of the main package. */
  readonly name: string;
  readonly version: string;
}

export interface MavenName {
  readonly from: 'maven';
  readonly group: string;
  /** The artifact's id. */
  readonly name: string;
  readonly version: string;
  readonly classifier: string | undefined;
}

export interface PathName {
  readonly from: 'path';
  readonly name: string;
}

const CONDA = /^conda:([a-z0-9_][a-z0-9._-]*)(?:@(\w[\w.+]*))?$/;
const GO = /^go:([a-z0-9][a-z0-9-]*(?:\.[a-z0-9-]+)+(?:\/\w[\w.~-]*)*)@(\w[\w.+-]*)$/;
/** The version may also follow a colon, as Maven and Gradle write it. */
const MAVEN = /^maven:(\w[\w.-]*):(\w[\w.-]*)[@:](\w[\w.+-]*)(?::(\w[\w.-]*))?$/;
/** Maven's words for the newest version, and the packaging, which `mvn dependency:tree` prints before the version. */
const NO_VERSION = /^(latest|release|jar|pom)$/i;
const PLAIN = /^\w[\w.+-]*$/;
/** k6 and Grafana are under the AGPL, so they are run and never built. */
const NEVER_BUILT = /^(go\.k6\.io\/|github\.com\/grafana\/(grafana|x?k6))/i;

/** Returns the parts of a name, or a sentence on what is wrong with it. */
export function parseProgramName(text: string): ProgramName | string {
  const wrong = (expected: string) => `${JSON.stringify(text)} is not the name of a program: expected ${expected}`;
  if (text.startsWith('conda:')) {
    const [, name, version] = CONDA.exec(text) ?? [];
    if (name === undefined) return wrong('a conda-forge package and its version, such as conda:postgresql@16.4');
    return { from: 'conda', name, version };
  }
  if (text.startsWith('go:')) {
    const [, name, version] = GO.exec(text) ?? [];
    if (name === undefined || version === undefined)
      return wrong('a Go package and its version, such as go:github.com/nats-io/nats-server/v2@v2.12.1');
    if (NEVER_BUILT.test(name)) return `Gameday does not build ${name}: install it, and name it without "go:"`;
    return { from: 'go', name, version: /^\d+\./.test(version) ? `v${version}` : version };
  }
  if (text.startsWith('maven:')) {
    const [, group, name, version, classifier] = MAVEN.exec(text) ?? [];
    if (group === undefined || name === undefined || version === undefined || NO_VERSION.test(version))
      return wrong('a group, an artifact and an exact version, such as maven:org.apache.kafka:kafka_2.13@4.1.1');
    return { from: 'maven', group, name, version, classifier };
  }
  if (PLAIN.test(text)) return { from: 'path', name: text };
  return wrong(
    'conda:PACKAGE@VERSION, go:PACKAGE@VERSION, maven:GROUP:ARTIFACT@VERSION, or a name on the PATH such as redis-server',
  );
}
