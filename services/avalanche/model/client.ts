/** `broken`: the process has ended, or has refused. */
export type Answer = 'accepted' | 'final' | 'rejected' | 'broken';

export interface Client {
  /** When its request came. */
  readonly atUs: number;
  hear(answer: Answer): void;
}
