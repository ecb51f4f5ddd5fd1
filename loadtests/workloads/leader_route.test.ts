import { expect, test } from '@jest/globals';
import { LeaderRoute, type Roles } from './leader_route.ts';

/** The nodes that a client chooses, one a second; `none` while no node leads. */
function choices(leaders: readonly number[], ...answers: Roles[]): (number | 'none')[] {
  let second = 0;
  const route = new LeaderRoute(
    { roles: () => answers[second]!, now: () => second, random: { below: () => 0 } },
    leaders,
  );
  return answers.map((_, place) => {
    second = place;
    const node = route.choose();
    return route.leads ? node : 'none';
  });
}

test('a client stays with an old leader until that steps down, even if it begins when there are two', () => {
  expect(choices([1], ['leader', 'leader'], ['leader', 'leader'], ['leader', 'replica'])).toEqual([1, 1, 0]);
});

test('a client has no node while none leads, and then takes the new leader', () => {
  expect(choices([0], ['leader', 'replica'], [null, 'replica'], [], [null, 'leader'])).toEqual([0, 'none', 'none', 1]);
});

test('a busy client does not ask for the roles before each operation', () => {
  let asked = 0;
  const roles = () => {
    asked += 1;
    return ['leader'];
  };
  const route = new LeaderRoute({ roles, now: () => 5, random: { below: () => 0 } }, [0]);
  expect([route.choose(), route.choose(), asked]).toEqual([0, 0, 1]);
});

test('a client does not ask for the roles as long as the answers say that its node leads', () => {
  let [asked, second] = [0, 0];
  const roles = () => {
    asked += 1;
    return ['leader'];
  };
  const route = new LeaderRoute({ roles, now: () => second, random: { below: () => 0 } }, [0]);
  for (const isConfirmed of [true, true, false, false]) {
    route.choose();
    second += 1;
    if (isConfirmed) route.confirm();
  }
  expect(asked).toBe(2);
});
