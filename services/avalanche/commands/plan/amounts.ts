/** Formats counts, bytes, dollars and shares. */

/** Formats a number with three digits, or with all that are before the point: `1.35`, `10,000`. */
export function count(value: number): string {
  return value.toLocaleString('en-US', value >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 3 });
}

/** `724 MB`, `5.36 GB`. */
export function bytes(value: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
  const power = Math.max(0, Math.min(units.length - 1, Math.floor(Math.log10(value / 0.9995) / 3)));
  return `${count(value / 1000 ** power)} ${units[power]}`;
}

/** `$15.10`, `$1,500`. */
export function dollars(value: number): string {
  const digits = Math.abs(value) >= 100 || value === 0 ? 0 : 2;
  const places = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  return value.toLocaleString('en-US', { style: 'currency', currency: 'USD', ...places });
}

/** `0.3 %`, `49 %`. */
export function percent(share: number): string {
  if (share > 0 && share < 0.001) return '<0.1 %';
  return `${(share * 100).toLocaleString('en-US', { maximumFractionDigits: share < 0.1 ? 1 : 0 })} %`;
}
