/** `USAGE`: what was asked for cannot be compared. `GATE_FAILED`: a version did not build, start or serve. */
export class GateError extends Error {
  readonly code: 'USAGE' | 'GATE_FAILED';
  constructor(code: GateError['code'], message: string) {
    super(message);
    this.name = 'GateError';
    this.code = code;
  }
}
