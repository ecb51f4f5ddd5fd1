// Orders test files by the programs that they need, so that few of them wait for one that is still being built.
const { default: Sequencer } = require('@jest/test-sequencer');

module.exports = class extends Sequencer {
  async sort(tests) {
    const { PROGRAMS, readNeeds } = await import('./needs.ts');
    const ranks = new Map(
      tests.map((test) => {
        const { programs } = readNeeds(test.path);
        // A whole run takes longest: begun last, it would run on alone.
        return [test, programs.includes('k6') ? -2 : PROGRAMS.indexOf(programs.at(-1))];
      }),
    );
    return super.sort(tests).sort((a, b) => ranks.get(a) - ranks.get(b));
  }
};
