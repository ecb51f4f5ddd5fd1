/** The objects of the run's namespace, as they are now. */

import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import type { KubernetesObject, Named } from '../../../model/kubernetes.ts';
import type { Api, Resource } from './api.ts';

export type Listener<T> = (object: Named<T>, isDeleted: boolean) => void;

interface List {
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly KubernetesObject[];
}

const RECONNECT_MS = 1000;

/** Follows one resource. The objects of a list have no `kind` and no `apiVersion`. */
export class Watched<T> {
  readonly #objects = new Map<string, Named<T>>();
  readonly #listeners: Listener<T>[] = [];
  readonly #api: Api;
  readonly #resource: Resource;

  private constructor(api: Api, resource: Resource) {
    this.#api = api;
    this.#resource = resource;
  }

  /** Resolves when the present objects are known. They are followed until the signal aborts. */
  static async open<T>(api: Api, resource: Resource, signal: AbortSignal): Promise<Watched<T>> {
    const watched = new Watched<T>(api, resource);
    void watched.#follow(await watched.refresh(), signal);
    return watched;
  }

  get all(): Named<T>[] {
    return [...this.#objects.values()];
  }

  /** The listener is called with each change from now on, in order. */
  listen(listener: Listener<T>): void {
    this.#listeners.push(listener);
  }

  /** Lists the objects anew, and resolves with the version of the list. */
  async refresh(): Promise<string> {
    const { metadata, items } = await this.#api.ask<List>(this.#resource);
    const present = new Set(items.map((item) => item.metadata.uid));
    for (const [uid, object] of this.#objects) if (!present.has(uid)) this.#see(object, true);
    for (const item of items) this.#see(item, false);
    return metadata.resourceVersion;
  }

  /** The API server ends each watch after some time. */
  async #follow(first: string, signal: AbortSignal): Promise<void> {
    let version: string | undefined = first;
    do {
      try {
        version ??= await this.refresh();
        const input = await this.#api.open(`${this.#resource}?watch=true&resourceVersion=${version}`, { signal });
        for await (const line of createInterface({ input })) {
          const { type, object } = JSON.parse(line);
          if (type !== 'ERROR') this.#see(object, type === 'DELETED');
        }
      } catch {
        // The next list shows what has changed meanwhile.
      }
      version = undefined;
    } while (await delay(RECONNECT_MS, true, { signal }).catch(() => false));
  }

  #see(object: KubernetesObject, isDeleted: boolean): void {
    if (isDeleted) this.#objects.delete(object.metadata.uid!);
    else this.#objects.set(object.metadata.uid!, object as Named<T>);
    for (const listener of this.#listeners) listener(object as Named<T>, isDeleted);
  }
}
