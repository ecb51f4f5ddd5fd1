/** A client's side of the interface: an account, and transactions that it has signed. */
import type { TransactionBody } from '../api.ts';
import { SigningKeys } from '../signatures/keys.ts';
import { accountOf, transactionIdOf } from '../wire/digest.ts';

export class Account {
  readonly #keys = new SigningKeys();
  readonly id = accountOf(this.#keys.publicKey);

  /**
   * Builds and signs a request body for `POST /transactions`.
   * @param sequences the inputs to spend: integers ≥ 0, ascending; each can be spent once
   */
  async transaction(sequences: readonly number[], payload: Uint8Array): Promise<TransactionBody> {
    const signature = await this.#keys.sign(transactionIdOf(this.id, { sequences, payload }));
    const text = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64');
    return { publicKey: text(this.#keys.publicKey), sequences, payload: text(payload), signature: text(signature) };
  }
}
