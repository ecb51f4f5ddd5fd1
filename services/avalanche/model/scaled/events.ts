/** These kinds of events are so frequent that they are scheduled by number, without a closure. */
export const [TICK, VERTEX, VERIFIED, STORED, QUERY, VOTES, GATHERED, BROUGHT, STATEMENT, CHECKED, PROGRESS] = [
  0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10,
];
