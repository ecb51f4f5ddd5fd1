/** The clouds for which there are prices. */

export const CLOUDS = ['aws', 'gcp', 'azure'] as const;

export type CloudName = (typeof CLOUDS)[number];
