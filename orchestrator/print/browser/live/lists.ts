/**
 * Keeps texts and lists of the page up to date. Elements are reused where possible, which preserves focus and
 * selection.
 */
import type { Entry, Tile } from '../../live_data.ts';

export function byId(id: string): HTMLElement {
  return document.getElementById(id)!;
}

export function setText(target: Element, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}

/** Appends a new element to `parent`. */
export function child<Name extends keyof HTMLElementTagNameMap>(parent: Element, name: Name, className = '') {
  const made = parent.appendChild(document.createElement(name));
  made.className = className;
  return made;
}

/** The element of one item of a list. */
export interface View<Item> {
  readonly root: HTMLElement;
  show(item: Item): void;
  remove?(): void;
}

/** Returns a function that makes `host` show a list of items. Items with the same key keep their element. */
export function listView<Item>(host: Element, keyOf: (item: Item) => string, create: (item: Item) => View<Item>) {
  let views = new Map<string, View<Item>>();
  return (items: readonly Item[]): void => {
    const byKey = new Map(items.map((item) => [keyOf(item), item]));
    for (const [key, view] of views) {
      if (byKey.has(key)) continue;
      view.remove?.();
      view.root.remove();
    }
    views = new Map([...byKey].map(([key, item]) => [key, views.get(key) ?? create(item)]));
    for (const [place, [key, view]] of [...views].entries()) {
      if (host.children[place] !== view.root) host.insertBefore(view.root, host.children[place] ?? null);
      view.show(byKey.get(key)!);
    }
  };
}

export function tileList(host: Element): (tiles: readonly Tile[]) => void {
  const create = (): View<Tile> => {
    const root = child(host, 'li', 'tile');
    const value = child(root, 'span', 'value');
    const name = child(root, 'span', 'name');
    return {
      root,
      show(tile) {
        root.dataset.tone = tile.tone;
        setText(value, tile.value);
        setText(name, tile.name);
      },
    };
  };
  return listView(host, (tile) => tile.name, create);
}

/** @param zoomTo shows the time of an entry in the charts */
export function entryList(host: Element, zoomTo: (span: NonNullable<Entry['span']>) => void) {
  const create = (): View<Entry> => {
    const root = child(host, 'li');
    const head = child(root, 'p');
    const badge = child(head, 'span', 'kind');
    const name = child(head, 'span', 'name');
    const line = child(root, 'p');
    const when = child(line, 'span', 'when');
    const zoom = Object.assign(child(line, 'button'), { type: 'button', textContent: 'zoom' });
    const runbook = Object.assign(child(line, 'a'), { target: '_blank', textContent: 'runbook' });
    const text = child(root, 'p');
    return {
      root,
      show(entry) {
        root.dataset.tone = entry.tone;
        setText(badge, entry.badge);
        setText(name, entry.name);
        setText(when, entry.when);
        setText(text, entry.text);
        zoom.hidden = entry.span === undefined;
        zoom.onclick = () => entry.span && zoomTo(entry.span);
        runbook.hidden = entry.runbook === undefined;
        runbook.href = entry.runbook ?? '';
      },
    };
  };
  return listView(host, (entry) => `${entry.name} ${entry.span?.from}`, create);
}
