/** An id is remembered for at least this long, as in GUN. */
const GENERATION_MS = 9000;

/**
 * The ids of recent messages, by which GUN passes each on only once. It takes the place of GUN's `dup`, which keeps two records for each message and
 * holds up the process while it walks through them all. Here a whole generation is dropped at once.
 */
export class SeenIds {
  /** GUN looks here for the way back of an answer. Letters get no answers. */
  readonly s = {};
  readonly #nowMs: () => number;
  #young = new Set<string>();
  #old = new Set<string>();
  #begunMs: number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#begunMs = nowMs();
  }

  /** GUN calls this and `track` without their object. */
  readonly check = (id: string): boolean => this.#young.has(id) || this.#old.has(id);

  /** @param id an object for each single value of a message, which only answers refer to @returns a record for GUN to write into */
  readonly track = (id: string | object): object => {
    if (typeof id !== 'string' || this.#young.has(id)) return {};
    const nowMs = this.#nowMs();
    if (nowMs - this.#begunMs >= GENERATION_MS) {
      this.#old = this.#young;
      this.#young = new Set();
      this.#begunMs = nowMs;
    }
    this.#young.add(id);
    return {};
  };
}
