/** The checkers of histories, by name. */
import { bank } from './bank.ts';
import { durability } from './durability.ts';
import { linearizability } from './linearizability.ts';
import { logAgreement, messageDelivery, messageIntegrity, messageOrder } from './messages.ts';
import { reads } from './reads.ts';
import { transactions } from './transactions.ts';

export const HISTORY_CHECKERS = {
  linearizability,
  reads,
  durability,
  message_delivery: messageDelivery,
  message_integrity: messageIntegrity,
  message_order: messageOrder,
  log_agreement: logAgreement,
  transactions,
  bank,
} as const;
