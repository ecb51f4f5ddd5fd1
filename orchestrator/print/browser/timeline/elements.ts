/** Finds and makes the elements of the timeline. Text from a run is only ever set as text. */

export function part<T extends HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

export function textElement(tag: string, text: string, className = ''): HTMLElement {
  return Object.assign(document.createElement(tag), { textContent: text, className });
}
