/** A function of the manifest answered with something else than it promises: nodes that all say nothing would otherwise agree. */
export class ManifestAnswerError extends Error {
  constructor(name: string, expected: string, answer: unknown) {
    const shown = JSON.stringify(answer)?.slice(0, 80) ?? String(answer);
    super(`\`${name}\` of the manifest returned ${shown}: expected ${expected}`);
    this.name = 'ManifestAnswerError';
  }
}
