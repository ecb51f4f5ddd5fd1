/** Adds up the record of a load, for the progress line and the figures of a run. */
import { type Batch, COUNTED, type Counted, countedAs } from './batch.ts';
import { RequestTally } from './tally.ts';

export class Totals {
  readonly operations = new RequestTally();
  readonly requests = new RequestTally();
  readonly iterations = new RequestTally();
  readonly writes = new RequestTally();
  readonly reads = new RequestTally();

  add(batch: Batch): void {
    const counted = countedAs(batch);
    if (counted !== undefined) this[counted].add(batch.tally);
    if (counted === 'operations') (batch.tags.operation === 'read' ? this.reads : this.writes).add(batch.tally);
  }

  get counted(): Counted {
    return COUNTED.find((each) => this[each].count > 0) ?? 'iterations';
  }
}
