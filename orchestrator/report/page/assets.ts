/** Loads the page's style and script: uPlot from node_modules, the style sheets, and the scripts generated from `browser/`. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export interface PageAssets {
  readonly style: string;
  readonly script: string;
}

export async function loadAssets(script = 'page.js'): Promise<PageAssets> {
  const uplot = path.dirname(createRequire(import.meta.url).resolve('uplot/package.json'));
  const files = [
    path.join(uplot, 'dist/uPlot.iife.min.js'),
    path.join(uplot, 'dist/uPlot.min.css'),
    fileURLToPath(new URL('../generated/shared.js', import.meta.url)),
    fileURLToPath(new URL(`../generated/${script}`, import.meta.url)),
    fileURLToPath(new URL('./style.css', import.meta.url)),
    fileURLToPath(new URL('./timeline.css', import.meta.url)),
    fileURLToPath(new URL('./requests.css', import.meta.url)),
  ];
  const [library = '', libraryStyle = '', shared = '', page = '', ...styles] = await Promise.all(
    files.map((file) => readFile(file, 'utf8')),
  );
  return {
    style: [libraryStyle, ...styles].join('\n'),
    script: `${library}\n(() => {\n'use strict';\n${shared}\n${page}\n})();\n`,
  };
}
