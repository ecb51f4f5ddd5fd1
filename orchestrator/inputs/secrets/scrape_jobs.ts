/** Learns the credentials of the jobs in a team's `prometheus.yml`. */
import { basename } from 'node:path';
import { knownSecrets } from '../../../basics/secrets/mask.ts';
import { isSecretName } from '../../../basics/secrets/secret_patterns.ts';
import { type Fields, isFields, texts } from '../compose/yaml_file.ts';

/** Returns the text of a file as the team's Prometheus sees it. */
type Read = (path: string) => string | undefined;

export function learnScrapeJobs(jobs: readonly Fields[], read: Read): void {
  knownSecrets().keepReadable(jobs.map((job) => String(job.job_name)));
  knownSecrets().learnData(jobs);
  for (const job of jobs) learnCredentials(job, read);
}

/** A header of `http_headers` has its secret values in `secrets` and `files`. */
function learnCredentials(settings: Fields, read: Read): void {
  const secrets = knownSecrets();
  for (const [name, value] of Object.entries(settings)) {
    const namesFiles = /^(files|key_file)$/.test(name) || isSecretName(/^(.*)_file$/.exec(name)?.[1] ?? '');
    const values = texts([value].flat());
    if (isFields(value)) learnCredentials(value, read);
    else if (/^(secrets|credentials|bearer_token)$/.test(name))
      for (const each of values) secrets.add('a scrape secret', each);
    else if (namesFiles) for (const path of values) secrets.add(basename(path), read(path)?.trim() ?? '');
  }
}
