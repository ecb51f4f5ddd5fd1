/** One of two rivals. */
export type Side = 0 | 1;

/** The parameters of Snowflake+, as avalanchego names them (`snow/consensus/snowball`). */
export interface SnowflakeParameters {
  readonly sampleSize: number;
  readonly alphaPreference: number;
  readonly alphaConfidence: number;
  readonly beta: number;
}

/** A node of Avalanche's own protocol that decides between two rivals. No node of QR-Avalanche does this. */
export class Snowflake {
  readonly #parameters: SnowflakeParameters;
  /** Polls in a row with `alphaConfidence` votes for the preference. */
  #successes = 0;
  preference: Side;
  isAccepted = false;

  constructor(parameters: SnowflakeParameters, preference: Side) {
    this.#parameters = parameters;
    this.preference = preference;
  }

  /** Counts a poll, given the votes for each side. */
  record(first: number, second: number): void {
    if (this.isAccepted) return;
    const { alphaPreference, alphaConfidence, beta } = this.#parameters;
    const winner = first >= second ? 0 : 1;
    const votes = Math.max(first, second);
    if (votes >= alphaPreference && winner !== this.preference) {
      this.preference = winner;
      this.#successes = 0;
    }
    this.#successes = votes >= alphaConfidence ? this.#successes + 1 : 0;
    this.isAccepted = this.#successes >= beta;
  }
}
