import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'thumbnails',
  nodes: 1,
  compose: { file: 'compose.yaml', services: ['thumbnails'] },
  metrics: { path: '/metrics' },
  files: { rules: ['alerts.yml'] },
  defaultScenario: 'load',
} satisfies System;
