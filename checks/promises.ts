export interface Guard { readonly path: string; readonly title?: string }
export const PROMISES: readonly { guards: readonly Guard[] }[] = [];
