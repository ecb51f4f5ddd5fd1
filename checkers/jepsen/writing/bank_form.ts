/** Converts a history of the model `bank` to that of `jepsen.tests.bank`, with an `:open` for each account. */
import { type Bank, balancesRead, banksOf } from '../../bank/recorded.ts';
import type { Operation } from '../../types/findings.ts';
import { type Datum, type Exported, Keyword } from './entries.ts';

const TYPES = { ok: 'ok', absent: 'ok', refused: 'fail', unknown: 'info' } as const;

/** Several banks become independent keys. */
export function convertBanks(operations: readonly Operation[]): Exported[] {
  const banks = banksOf(operations).filter(({ creates }) => creates.length > 0);
  return banks.flatMap((bank) => convertBank(bank, (value) => (banks.length === 1 ? value : [bank.name, value])));
}

function convertBank({ creates, opening, transfers, reads }: Bank, keyed: (value: Datum) => Datum): Exported[] {
  const exported = ({ process, start, end, node, outcome }: Operation, f: string, argument: Datum): Exported => ({
    ...{ process, start, end, node, type: TYPES[outcome] },
    f,
    argument: keyed(argument),
  });
  return [
    ...creates.map((create) => exported(create, 'open', JSON.parse(create.value!))),
    ...transfers.map(({ operation, from, to, amount }) =>
      exported(operation, 'transfer', { from: new Keyword(from), to: new Keyword(to), amount }),
    ),
    ...reads.map((read) => ({
      ...exported(read, 'read', null),
      result: keyed(Object.fromEntries(balancesRead(read, opening))),
    })),
  ];
}
