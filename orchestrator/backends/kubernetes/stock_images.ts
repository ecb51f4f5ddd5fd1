/** The published images of which the runner and the sidecar are made. */
import { distributionOf } from '../../../tools/catalogue.ts';

export const STOCK_IMAGES = {
  node: 'node:26-slim',
  k6: `grafana/k6:${distributionOf('k6').version}`,
  prometheus: `prom/prometheus:v${distributionOf('prometheus').version}`,
  sidecar: 'busybox:1.37',
} as const;
