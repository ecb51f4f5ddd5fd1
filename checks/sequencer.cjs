// Orders test files by the programs that they need, so that few of them wait for one that is still being built.
const { default: Sequencer } = require('@jest/test-sequencer');

module.exports = class extends Sequencer {
  async sort(tests) {
    // Jest would start with the largest suites, and show no result for a long time.
    if (tests.every(({ path }) => path.endsWith('.suite.mjs')))
      return tests.toSorted((a, b) => a.path.localeCompare(b.path));
    const { PROGRAMS, readNeeds } = await import('./needs.ts');
    const ranks = new Map(tests.map((test) => [test, PROGRAMS.indexOf(readNeeds(test.path).programs.at(-1))]));
    return super.sort(tests).sort((a, b) => ranks.get(a) - ranks.get(b));
  }
};
