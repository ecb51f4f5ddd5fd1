/** A cloud with prices that are easy to reckon with. A GiB costs $0.0001 an hour. */
import type { Cloud } from '../prices.ts';

const sourced = (usd: number, date = '2026-01-01') => ({ usd, date, source: 'a test' });

export const CLOUD: Omit<Cloud, 'name'> = {
  region: 'north',
  machine: { type: 'medium', cores: 8, memory_gib: 16 },
  runner: 'large',
  volume: 'ssd',
  limits: {
    network_mb_per_second: 400,
    machine_disk_mb_per_second: 300,
    volume_mb_per_second: 125,
    volume_gib: 1000,
    source: 'a test',
  },
  prices: {
    machine_hour: sourced(0.4),
    spot_machine_hour: { usd: 0.1, assumed: 'a quarter' },
    runner_hour: sourced(0.9, '2025-12'),
    control_plane_hour: sourced(0.1),
    volume_gib_month: sourced(0.073),
    between_zones_gib: sourced(0.03),
  },
};
