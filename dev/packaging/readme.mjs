// npm puts README.md at the top of every package, and the pages that it links to are in `dist/`. So while npm packs, its links
// lead there. Run as a program, which npm does after it has packed, this turns them back.
import { readFileSync, writeFileSync } from 'node:fs';

const README = new URL('../../README.md', import.meta.url);

export function linkReadmeToDist() {
  rewrite(/\]\((?![a-z]+:|#)/g, '](dist/');
}

export function restoreReadme() {
  rewrite(/\]\(dist\//g, '](');
}

function rewrite(pattern, replacement) {
  const text = readFileSync(README, 'utf8');
  const changed = text.replaceAll(pattern, replacement);
  if (changed !== text) writeFileSync(README, changed);
}

if (process.env.npm_lifecycle_event === 'postpack') restoreReadme();
