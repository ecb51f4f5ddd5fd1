/** A section below the first screen. One that does not explain the verdict is folded to a line. */
import { type Content, html, type Markup } from '../../../basics/markup.ts';

export interface Section {
  readonly id: string;
  readonly title: string;
  /** What the line says while the section is folded. */
  readonly gist?: Content;
  readonly isOpen?: boolean;
}

/** The id is inside the fold, because a browser then opens it for a link, also without the script. */
export function renderSection({ id, title, gist, isOpen }: Section, body: Content): Markup {
  return html`<section><details class="fold"${isOpen && html` open`}><summary><h2>${title}</h2> <span class="gist">${gist}</span></summary><div id="${id}">${body}</div></details></section>`;
}
