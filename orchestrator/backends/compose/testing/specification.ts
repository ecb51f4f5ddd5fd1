/** Reads the Compose specification out of the installed Compose, which has its JSON Schema built in. */
import { readFileSync } from 'node:fs';
import { docker } from './docker.ts';

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

/** Lists the keys of services, networks and volumes, such as `service.build.args` or `service.networks.*.aliases`. */
export function specifiedKeys(): string[] {
  const format = '{{range .ClientInfo.Plugins}}{{if eq .Name "compose"}}{{.Path}}{{end}}{{end}}';
  const binary = readFileSync(docker(['info', '--format', format]).trim());
  const id = binary.indexOf('id": "compose_spec.json"');
  const whole = JSON.parse(binary.toString('utf8', binary.lastIndexOf('{', id), binary.indexOf('\n}', id) + 2));
  const definitions: Record<string, Schema> = whole.$defs ?? whole.definitions;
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
