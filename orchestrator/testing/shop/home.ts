/** The home of the stand-in `shop`: ordinary k6 scripts, one rule file, and a scenario that a test chooses. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { homeFiles, writeHome } from '../../init/home.ts';

export const SHOP_NODE = join(import.meta.dirname, 'node.ts');

export interface Shop {
  /** Below `loadtests/`. */
  readonly script: string;
  /** `SHOP_…` for the nodes, and what the script reads. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Fields of the scenario's `load`, and of the scenario. */
  readonly load?: object;
  readonly scenario?: object;
  /** Further files, by their path in the home. */
  readonly files?: Readonly<Record<string, string>>;
}

const RULES = {
  groups: [
    {
      name: 'shop',
      rules: [
        { alert: 'ShopNodeDown', expr: 'up{job="shop"} == 0', for: '2s' },
        { alert: 'ShopErrors', expr: 'shop_errors_total > 0' },
      ],
    },
  ],
};

/** The nodes never dial each other, so a fault of their links has no effect. */
const manifest = (home: string, variables: Shop['variables']) => `export default {
  version: 1, name: 'shop', title: 'Shop', nodes: { default: 1, min: 1, max: 2 },
  ports: [{ name: 'http', first: 27080 }, { name: 'grpc', first: 27180 }], links: { port: 'http' },
  start: ({ ports }) => ({
    command: process.execPath, arguments: ['--no-warnings', ${JSON.stringify(SHOP_NODE)}],
    environment: { SHOP_PORT: String(ports.http), SHOP_GRPC_PORT: String(ports.grpc), ...${JSON.stringify({ SHOP_DATA: home, ...variables })} },
  }),
  environment: ${JSON.stringify(variables)},
  paths: { ready: '/ready' }, metrics: { path: '/metrics' }, faults: ['kill', 'pause'],
  defaultScenario: 'smoke', files: { rules: ['rules.yml'] },
};
`;

/** @returns the path of the manifest */
export function writeShop(home: string, { script, variables = {}, load, scenario, files }: Shop): string {
  mkdirSync(join(home, 'scenarios'), { recursive: true });
  cpSync(join(import.meta.dirname, 'loadtests'), join(home, 'loadtests'), { recursive: true });
  const template = homeFiles({ name: 'shop' }).filter(({ path }) => path.startsWith('loadtests/'));
  // Its client asks the address in BASE_URL where there is one, as the other scripts do.
  const withBaseUrl = (text: string) => text.replaceAll('{url}/registers', '{__ENV.BASE_URL || url}/registers');
  writeHome(
    home,
    template.map(({ path, text }) => ({ path, text: withBaseUrl(text) })),
  );
  const smoke = {
    version: 2,
    id: 'shop-smoke',
    title: 'The shop under load',
    system: 'shop',
    load: { script, rate: '10/s', duration: '8s', ...load },
    settle: '2s',
    ...scenario,
  };
  const written = {
    'system.ts': manifest(home, variables),
    'rules.yml': JSON.stringify(RULES),
    'scenarios/smoke.yaml': JSON.stringify(smoke),
    ...files,
  };
  for (const [path, text] of Object.entries(written)) writeFileSync(join(home, path), text);
  return join(home, 'system.ts');
}
