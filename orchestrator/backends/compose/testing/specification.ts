/** Reads the Compose specification out of the installed Compose, which has its JSON Schema built in. */
import { readFileSync } from 'node:fs';
import { docker } from './docker.ts';

export interface Schema {
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly required?: readonly string[];
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

/** Returns the schemas of `service`, `network` and the other definitions. */
export function specification(): Record<string, Schema> {
  const format = '{{range .ClientInfo.Plugins}}{{if eq .Name "compose"}}{{.Path}}{{end}}{{end}}';
  const binary = readFileSync(docker(['info', '--format', format]).trim());
  const id = binary.indexOf('id": "compose_spec.json"');
  const whole = JSON.parse(binary.toString('utf8', binary.lastIndexOf('{', id), binary.indexOf('\n}', id) + 2));
  return whole.$defs ?? whole.definitions;
}

/** Lists the keys of services, networks and volumes, such as `service.build.args` or `service.networks.*.aliases`. */
export function specifiedKeys(): string[] {
  const definitions = specification();
  const keysOf = (schema: Schema | undefined, path: string): string[] => {
    if (schema === undefined) return [];
    const { $ref = '', properties = {}, patternProperties = {}, items, oneOf = [], allOf = [] } = schema;
    return [
      ...[definitions[$ref.split('/').at(-1)!], items, ...oneOf, ...allOf].flatMap((each) => keysOf(each, path)),
      ...Object.entries(properties).flatMap(([key, each]) => [`${path}.${key}`, ...keysOf(each, `${path}.${key}`)]),
      ...Object.values(patternProperties).flatMap((each) => keysOf(each, `${path}.*`)),
    ];
  };
  return ['service', 'network', 'volume'].flatMap((kind) => keysOf(definitions[kind], kind));
}
