/** The JSON of `history check`. */
import { z } from 'zod';
import { JEPSEN_CHOICES } from '../../../checkers/index.ts';
import { exitCode, flag, list, number, numbers, text, texts } from './fields.ts';

export const HISTORY_DOCUMENTS = {
  histories: z.object({
    exitCode,
    histories: list({
      file: text,
      valid: z.union([flag, z.literal('unknown'), z.null()]).describe('Null if the file is no history of the model.'),
      reason: text.describe('Why `valid` is "unknown" or null.').nullable(),
      model: z.enum(JEPSEN_CHOICES.model).nullable(),
      claim: text.describe('The promise that was checked, such as an isolation level.').nullable(),
      operations: number,
      findings: list({ type: text, text, details: texts, lines: numbers }),
      notes: texts.describe('What was left out or assumed.'),
    }),
  }),
};
