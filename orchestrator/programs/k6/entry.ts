/** The module that k6 runs in place of a user's script whose requests would not show their addresses. */
import { realpathSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { sourcesOf } from './imports.ts';

/** Request names, tags that are turned off, names that lead elsewhere, and modules that are not read here and may do any of that. */
const HIDES_ADDRESSES = /\bname\b|\bsystemTags\b|\bhosts\b|\bhttp\.url\b|\burl`|require\(|from\s*['"]https?:/;

/**
 * Undefined where the script can run as it is. Gameday's own scripts count their requests by node.
 * @param root Gameday's folder
 * @param workingDirectory where the files of `handleSummary` belong
 */
export function entryFor(script: string, root: string, workingDirectory: string): string | undefined {
  const own = join(root, 'loadtests');
  if (script.startsWith(own + sep)) return undefined;
  if (!sourcesOf(script).some((source) => HIDES_ADDRESSES.test(source))) return undefined;
  const tagger = specifierOf(join(own, 'addresses.ts'), script);
  const itself = specifierOf(script, script);
  return `import { keepOutcomeTags } from ${tagger};
import * as script from ${itself};

keepOutcomeTags(script.options);

export * from ${itself};
export default typeof script.default === 'object' ? script.default?.default : script.default;

const placed = (path) => (/^(stdout$|stderr$|\\/)/.test(path) ? path : ${JSON.stringify(workingDirectory + sep)} + path);

export async function handleSummary(data) {
  const files = await script.handleSummary?.(data);
  return files && Object.fromEntries(Object.entries(files).map(([path, content]) => [placed(path), content]));
}
`;
}

/**
 * How the entry of a script imports a file, as a literal. k6 reads that as a URL, so it is relative: a folder with `%` in its name, as
 * Jenkins makes them, must not be in it.
 */
export function specifierOf(file: string, script: string): string {
  const real = (path: string) => join(realpathSync(dirname(path)), basename(path));
  return JSON.stringify(`./${relative(dirname(real(script)), real(file))}`);
}
