/** Says which places of a cluster hold members now, and how the manifest sees the cluster then. */

import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { ClusterPlan, NodePlace } from '../../api/system.ts';
import { orUndefined } from '../../basics/or_undefined.ts';

export class Roster {
  readonly #plan: ClusterPlan;
  readonly #places: readonly NodePlace[];
  readonly #added: readonly number[];
  readonly #outside: Set<number>;

  /**
   * @param plan with all places
   * @param added the positions whose nodes join later
   */
  constructor(plan: ClusterPlan, added: readonly number[] = []) {
    this.#plan = plan;
    this.#places = [...plan.nodes, ...(plan.backing ?? [])];
    this.#added = added;
    this.#outside = new Set(added);
  }

  isOutside(position: number): boolean {
    return this.#outside.has(position);
  }

  setOutside(position: number, isOutside: boolean): void {
    if (isOutside) this.#outside.add(position);
    else this.#outside.delete(position);
  }

  placeAt(position: number): NodePlace {
    const place = this.#places[position]!;
    const generation = generationAt(place);
    if (generation > 0) return { ...place, joins: true, generation };
    return this.#added.includes(position) ? { ...place, joins: true } : place;
  }

  /** Returns the plan with the members of the moment. The node at `own` counts even while it joins or leaves. */
  planFor(own?: number): ClusterPlan {
    const { nodes, backing } = this.#plan;
    const positions = [...this.#places.keys()];
    const inside = positions.filter((position) => position === own || !this.isOutside(position));
    const outside = positions.filter((position) => !inside.includes(position));
    const placesAt = (some: readonly number[]) => some.map((position) => this.placeAt(position));
    return {
      ...this.#plan,
      nodes: placesAt(inside.filter((position) => position < nodes.length)),
      backing: backing && placesAt(inside.filter((position) => position >= nodes.length)),
      ...(outside.length > 0 && { outside: placesAt(outside) }),
    };
  }
}

// A node is replaced by an empty one at the same place. The folders of the earlier nodes stay, and count the replacements.

/** Returns how often the node at the place was replaced. */
function generationAt({ dataDirectory }: NodePlace): number {
  const prefix = `${basename(dataDirectory)}.`;
  const names = (orUndefined(() => readdirSync(dirname(dataDirectory))) ?? []).filter((name) =>
    name.startsWith(prefix),
  );
  return Math.max(0, ...names.map((name) => Number(/\.(?:damaged|replaced)-(\d+)$/.exec(name)?.[1] ?? 0)));
}

/** Moves the data of a node aside, for examination. */
export function moveDataAside(place: NodePlace): void {
  const times = generationAt(place) + 1;
  // A replacement that failed before the new node started has left no directory.
  mkdirSync(place.dataDirectory, { recursive: true });
  renameSync(place.dataDirectory, `${place.dataDirectory}.replaced-${times}`);
}
