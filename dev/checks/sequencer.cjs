// Orders test files so that results show early, and no long file starts last.
const { default: Sequencer } = require('@jest/test-sequencer');

module.exports = class extends Sequencer {
  sort(tests) {
    // Jest would start with the largest suites, and show no result for a long time.
    if (tests.every(({ path }) => path.endsWith('.suite.mjs')))
      return tests.toSorted((a, b) => a.path.localeCompare(b.path));
    return super.sort(tests);
  }
};
