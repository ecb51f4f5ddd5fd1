// Starts the longest test files first, so that none of them runs by itself at the end. Jest's own record is empty on a fresh machine.
const { default: Sequencer } = require('@jest/test-sequencer');

module.exports = class extends Sequencer {
  sort(tests) {
    const { order = [] } = tests[0]?.context.config.testEnvironmentOptions ?? {};
    return super.sort(tests).toSorted((a, b) => order.indexOf(a.path) - order.indexOf(b.path));
  }
};
