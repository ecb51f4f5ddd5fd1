export const sum = (values: readonly number[]) => values.reduce((total, each) => total + each, 0);

/** Returns the arithmetic mean, which is NaN for no values. */
export const mean = (values: readonly number[]) => sum(values) / values.length;
