/** A mistake that the simulator must find, or passing runs prove nothing. */
export interface PlantedBug<Variation> {
  readonly name: string;
  /** Completes the sentence "a program in which …". */
  readonly mistake: string;
  /** The invariants of which one must be the first to notice. */
  readonly caughtBy: readonly string[];
  /** From seed 1 on, it is noticed within so many seeds. Infinite if only the exhaustive search finds it. */
  readonly seedsMax: number;
  readonly variation: Variation;
}
