// Makes `dist/`, what the package holds: the tree as compiled JavaScript, with every file that is read at run time at its
// place. npm runs this before it packs; a clone runs from source and needs none of it.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { linkReadmeToDist, restoreReadme } from './readme.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
const target = join(root, 'dist');

/** Folders and files that are copied, without tests and what only they use. */
const COPIED = [
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'README.md',
  'SECURITY.md',
  'STYLE.md',
  'alerts',
  'api',
  'basics',
  'checkers',
  'deploy/kubernetes',
  'docs',
  'examples',
  'grafana/dashboards',
  'grafana/kustomization.yaml',
  'grafana/provisioning',
  'loadtests',
  'orchestrator',
  'otel',
  'package.json',
  'prometheus',
  'scenarios',
  'services',
  'tools',
];
/** Folders of which the package has the pages only. */
const DESCRIBED = ['benchmarks', 'deploy', 'grafana', 'simulator'];
/** TypeScript that stays as it is: k6 runs it, or `gameday init` writes it into a home. */
const KEPT_TYPESCRIPT = ['examples', 'loadtests', 'orchestrator/init/templates'];
const LEFT_OUT =
  /(^|\/)(testing|testdata|tests|\.gameday|node_modules|browser)(\/|$)|\.test\.\w+$|tsconfig[\w.]*\.json$|^examples\/[^/]+\/dashboard\.ts$/;
/** These belong to a home, whose manifest lists them, so they stay although their names are those of tests. */
const OF_A_HOME = /^alerts\/tests($|\/\w+\.test\.yml$)|^orchestrator\/init\/templates|^examples\/[^/]+\/rules\//;

const event = process.env.npm_lifecycle_event;
// `npm ci --omit=dev` in a clone: it runs from source.
if (event === 'preprepare' && !existsSync(join(root, 'node_modules/typescript'))) process.exit();
// `npm pack` in a fresh clone.
if (event === 'prepack') await import('../../bin/install.mjs');
// An earlier `npm pack` may have been interrupted.
restoreReadme();
rmSync(target, { recursive: true, force: true });
compile();
for (const path of COPIED) cpSync(join(root, path), join(target, path), { recursive: true, filter: isWanted });
for (const path of DESCRIBED) cpSync(join(root, path), join(target, path), { recursive: true, filter: isOnPathToPage });
(await import('../../dist/dev/packaging/manual.js')).adaptManual(target);
rmSync(join(target, 'dev'), { recursive: true });
// To install from git, npm packs a temporary clone without `prepack`, and sets this variable.
if (event === 'prepack' || process.env._PACOTE_NO_PREPARE_) linkReadmeToDist();

function compile() {
  const typescript = dirname(createRequire(import.meta.url).resolve('typescript/package.json'));
  const { status, stdout, stderr, error } = spawnSync(
    process.execPath,
    [join(typescript, 'bin/tsc'), '-p', join(root, 'dev/packaging/tsconfig.json')],
    { encoding: 'utf8' },
  );
  if (status === 0) return;
  process.stderr.write(`${stdout ?? ''}${stderr ?? ''}${error?.message ?? ''}\n`);
  process.exit(1);
}

function isWanted(source) {
  const path = relative(root, source).replaceAll(sep, '/');
  if (LEFT_OUT.test(path) && !OF_A_HOME.test(path)) return false;
  return !path.endsWith('.ts') || KEPT_TYPESCRIPT.some((folder) => path.startsWith(`${folder}/`));
}

function isOnPathToPage(source) {
  return isWanted(source) && (source.endsWith('.md') || statSync(source).isDirectory());
}
