/** `link_main.ts SOCKET`: joins the standard streams of a `kubectl exec` to the runner's socket. */
import { existsSync } from 'node:fs';
import { connect } from 'node:net';
import { until } from '../../../../basics/until.ts';

const path = process.argv[2]!;
await until(() => existsSync(path), { withinMs: 60_000, everyMs: 100, what: 'the start of the runner' });
process.stdin.pipe(connect(path).on('close', () => process.exit())).pipe(process.stdout);
