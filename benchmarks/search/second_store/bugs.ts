/** The bugs that are planted in the second store. Do not read this folder if you change the search. */
import type { Bug, Symptom } from '../bug.ts';
import { WRONG_DATA } from '../planted/bugs.ts';

const HOME = 'benchmarks/search/second_store';
const WRONG_ANSWER: readonly Symptom[] = [{ checker: 'linearizability' }, { checker: 'reads' }];

const BUGS: readonly Pick<Bug, 'id' | 'title' | 'link' | 'symptoms'>[] = [
  {
    id: 'n1',
    title: 'The checkpoint for a backup has the applied data, but the last index of the log',
    link: 'https://github.com/libp2p/go-libp2p-raft/issues/69',
    symptoms: WRONG_DATA,
  },
  {
    id: 'n2',
    title: "A primary that has stepped down handles a backup's late reply, and panics",
    link: 'https://github.com/goraft/raft/issues/168',
    symptoms: [{ crash: /nil pointer dereference/ }],
  },
  {
    id: 'n3',
    title: 'A vote compares the lengths of the logs, and not their views',
    link: 'https://github.com/streed/simpleRaft/issues/10',
    symptoms: WRONG_DATA,
  },
  {
    id: 'n4',
    title: 'The view file is emptied and written again, so a crash leaves a node that does not start',
    link: 'https://github.com/MaterializeInc/materialize/pull/7935',
    symptoms: [{ crash: /the file view has no valid record/ }],
  },
  {
    id: 'n5',
    title: 'A new primary answers reads before it has applied the log of earlier views',
    link: 'https://github.com/redpanda-data/redpanda/pull/5025',
    symptoms: WRONG_ANSWER,
  },
  {
    id: 'n6',
    title: 'A backup acknowledges entries without a sync',
    link: 'https://github.com/robustmq/robustmq/pull/2039',
    symptoms: WRONG_DATA,
  },
  {
    id: 'n7',
    title: 'A primary that steps down reports its open compare-and-sets as failed, although they may still commit',
    link: 'https://github.com/hashicorp/raft/pull/561',
    // The final read may find the value of such a compare-and-set in place of an acknowledged one.
    symptoms: [...WRONG_ANSWER, { checker: 'durability' }],
  },
  {
    id: 'n8',
    title: 'Recovery applies the whole journal, with the entries that were never committed',
    link: 'https://github.com/goraft/raft/issues/69',
    symptoms: WRONG_DATA,
  },
];

export const NEW: readonly Bug[] = BUGS.map((bug) => ({
  ...bug,
  half: 'new',
  manifest: `${HOME}/system.ts`,
  affected: { bug: bug.id },
  mended: { bug: 'none' },
  scenario: `${HOME}/scenarios/${bug.id}.yaml`,
}));
