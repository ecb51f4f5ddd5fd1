/** The frame that all pages share. A page is one file that needs neither network nor server. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { html, type Markup, trusted } from '../../../basics/markup.ts';

export interface PageAssets {
  readonly style: string;
  readonly script: string;
}

function source(text: string): string {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}

/** Allows only the page's own script and style, by hash, and no requests. */
function contentSecurityPolicy(assets: PageAssets): string {
  return `default-src 'none'; script-src ${source(assets.script)}; style-src ${source(assets.style)}; base-uri 'none'; form-action 'none'`;
}

/** The zoom and theme buttons at the end of the navigation. The script finds them by id. */
export const TOOLS = html`<div class="tools"><button type="button" id="reset" hidden>Reset zoom</button><button type="button" id="theme" aria-pressed="false" aria-label="Dark theme">◐ Theme</button></div>`;

export function renderNavigation(sections: readonly (readonly [id: string, title: string])[]): Markup {
  return html`<nav aria-label="Sections"><ul>${sections.map(([id, title]) => html`<li><a href="#${id}">${title}</a></li>`)}</ul>${TOOLS}</nav>`;
}

interface FrameOptions {
  /** Whether the page may poll its own server. */
  readonly isLive?: boolean;
  /** Large data, which must not delay the script. */
  readonly afterScript?: Markup;
}

/** Renders a whole page. */
export function renderFrame(
  title: string,
  body: Markup,
  assets: PageAssets,
  { isLive, afterScript }: FrameOptions = {},
): string {
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy(assets)}${isLive && "; connect-src 'self'"}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="dark light"><meta name="referrer" content="no-referrer">
<title>${title}</title>
<style>${trusted(assets.style)}</style></head>
<body>${body}
<script>${trusted(assets.script)}</script>
${afterScript}</body></html>
`.text;
}

/** Loads the page's style and script: uPlot from node_modules, the style sheets, and the scripts generated from `browser/`. */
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
    fileURLToPath(new URL('./differences.css', import.meta.url)),
    fileURLToPath(new URL('./history.css', import.meta.url)),
  ];
  const [library = '', libraryStyle = '', shared = '', page = '', ...styles] = await Promise.all(
    files.map((file) => readFile(file, 'utf8')),
  );
  return {
    style: [libraryStyle, ...styles].join('\n'),
    script: `${library}\n(() => {\n'use strict';\n${shared}\n${page}\n})();\n`,
  };
}
