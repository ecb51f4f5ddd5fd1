/** The answer is `broken` if the process has ended or has refused the request. */
export type Answer = 'accepted' | 'final' | 'rejected' | 'broken';

export interface Client {
  /** The time at which the client's request arrived. */
  readonly atUs: number;
  hear(answer: Answer): void;
}
