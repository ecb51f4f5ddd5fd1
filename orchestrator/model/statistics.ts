/** Returns the arithmetic mean, which is NaN for no values. */
export const mean = (values: readonly number[]) => values.reduce((sum, each) => sum + each, 0) / values.length;
