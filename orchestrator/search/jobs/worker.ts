/** A worker of `search --jobs`: the same command, started again, which runs the trials that it is sent. */
import { once } from 'node:events';
import module from 'node:module';
import { mask } from '../../../basics/secrets/mask.ts';
import { errorRecord, GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { JOB_VARIABLE } from '../../programs/process/ports.ts';
import { SearchFolder } from '../folder.ts';
import { LiveTrialRunner, type SearchHost } from '../trial_runner.ts';
import { FOLDER_VARIABLE, type ToPool, type ToWorker } from './messages.ts';

export interface WorkerPlace {
  readonly folder: string;
  readonly job: number;
}

/** Returns undefined unless this process is a worker. */
export function workerPlace(): WorkerPlace | undefined {
  const { [FOLDER_VARIABLE]: folder, [JOB_VARIABLE]: job = '' } = process.env;
  return folder === undefined || process.send === undefined ? undefined : { folder, job: Number.parseInt(job, 10) };
}

/** Runs trials until the search closes the channel or dies. The trial under way is then ended in order. */
export async function serveTrials(host: SearchHost, system: string, place: WorkerPlace): Promise<ExitCode> {
  const folder = new SearchFolder(place.folder, place.job);
  const runner = new LiveTrialRunner(host, folder, system);
  const send = (message: ToPool) =>
    new Promise<boolean>((resolve) => process.send!(message, undefined, {}, (error) => resolve(!error)));
  let cancel = new AbortController();
  let running: Promise<unknown> = Promise.resolve();
  const receive = (message: ToWorker) => {
    if (message.type === 'cancel') cancel.abort(new GamedayError('INTERRUPTED', 'the search has ended the trial'));
    if (message.type !== 'trial') return;
    cancel = new AbortController();
    const wishes = { ...message.wishes, onChecking: () => void send({ type: 'checking' }), signal: cancel.signal };
    running = runner.trial(message.design, message.seed, wishes).then(
      async (result) => (await send({ type: 'ended', result })) || 'refused' in result || folder.discard(result),
      (error: unknown) => send({ type: 'failed', error: mask(errorRecord(error)) }),
    );
  };
  process.on('message', receive);
  // Node writes its compile cache at exit, which is too late for the other workers.
  module.flushCompileCache();
  if ((await send({ type: 'ready' })) && process.connected)
    await once(process, 'disconnect', { signal: host.signals.signal }).catch(() => undefined);
  process.off('message', receive);
  cancel.abort();
  await running;
  folder.close();
  return EXIT.pass;
}
