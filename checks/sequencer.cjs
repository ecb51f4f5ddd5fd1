// Orders test files so that results show early, and no long file starts last.
const { default: Sequencer } = require('@jest/test-sequencer');

module.exports = class extends Sequencer {
  async sort(tests) {
    // Jest would start with the largest suites, and show no result for a long time.
    if (tests.every(({ path }) => path.endsWith('.suite.mjs')))
      return tests.toSorted((a, b) => a.path.localeCompare(b.path));
    const { readNeeds } = await import('./needs.ts');
    // A run with k6 takes longest, whatever the size of its file.
    const ranks = new Map(tests.map((test) => [test, readNeeds(test.path).programs.includes('k6') ? 0 : 1]));
    return super.sort(tests).sort((a, b) => ranks.get(a) - ranks.get(b));
  }
};
