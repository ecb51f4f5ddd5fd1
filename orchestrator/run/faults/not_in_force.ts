/** A fault did not take effect, or did not last. That is no bug of Gameday, so it is reported without a stack trace. */
export class NotInForceError extends Error {
  readonly code = 'FAULT_NOT_IN_FORCE';

  constructor(message: string) {
    super(message);
    this.name = 'NotInForceError';
  }
}
