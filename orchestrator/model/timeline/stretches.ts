/** The statistics of incidents: where a share of bad requests is clearly above the healthy one. Pure. */

/** The requests of one second. */
export interface Share {
  readonly all: number;
  readonly bad: number;
}

export interface Stretch {
  /** The places of its first and last second. */
  readonly first: number;
  readonly last: number;
  /** False if it reaches the end, and is only suspect. */
  readonly isSure: boolean;
}

/** Up to this many failures may be chance, so they prove nothing on their own. */
export const FAILED_FEW = 2;
/** Evidence is the logarithm of a likelihood ratio, so 12 is about one chance in 160,000. */
const EVIDENCE = { sure: 12, suspect: 6, different: 5, healthy: 7 };
/** The odds of a bad request in a stretch are this many times the usual ones. For 1 % that makes 60 %, 13 % and 3 %. */
const ODDS = [150, 15, 3];
/** A calm has to tell health from these odds, which for 1 % takes 20 good requests. */
const BROKEN_ODDS = 42;
const WINDOW_MIN = 4;

export function sumOf(shares: readonly Share[]): Share {
  const sum = { all: 0, bad: 0 };
  for (const { all, bad } of shares) {
    sum.all += all;
    sum.bad += bad;
  }
  return sum;
}

/** Returns the sums of each beginning, and of overlapping windows of 4, 8, 16, … seconds. */
export function windowsOf(shares: readonly Share[]): Share[] {
  const windows = [sumOf(shares.slice(0, WINDOW_MIN))];
  for (const share of shares.slice(WINDOW_MIN)) windows.push(sumOf([windows.at(-1)!, share]));
  for (let length = WINDOW_MIN; length < shares.length; length *= 2)
    for (let end = shares.length; end > length / 2; end -= length / 2)
      windows.push(sumOf(shares.slice(Math.max(0, end - length), Math.max(length, end))));
  return windows;
}

/** Returns the window whose share is most surely low. A long one wins over a short one that was only lucky. */
export function healthiest(shares: readonly Share[]): Share {
  // This is the upper end of Wilson's interval, for three standard deviations.
  const atMost = ({ all, bad }: Share) =>
    (bad + 4.5 + 3 * Math.sqrt((bad * (all - bad)) / (all || 1) + 2.25)) / (all + 9);
  return windowsOf(shares).reduce((best, window) => (atMost(window) < atMost(best) ? window : best));
}

/** Returns the evidence of some requests for higher odds, against the usual share. */
function evidenceFor(odds: number, usual: number): (share: Share) => number {
  const raised = (odds * usual) / (1 - usual + odds * usual);
  const [ofBad, ofGood] = [Math.log(raised / usual), Math.log((1 - raised) / (1 - usual))];
  return ({ all, bad }) => bad * ofBad + (all - bad) * ofGood;
}

/**
 * Finds the stretches by a cumulative sum (CUSUM), the grave ones first. A milder one has to show itself in the seconds that are
 * left, so that a stray failure does not prolong an outage.
 */
export function findStretches(shares: readonly Share[], usual: number): Stretch[] {
  const taken: (boolean | undefined)[] = [];
  const found: Stretch[] = [];
  for (const odds of ODDS) {
    const evidence = evidenceFor(odds, usual);
    const fresh = (first: number) => ({ first, last: first, sum: 0, most: 0, bad: 0, badAtMost: 0 });
    let run = fresh(0);
    const close = (least: number) => {
      const { first, last, most, badAtMost } = run;
      if (most < least || badAtMost <= FAILED_FEW) return;
      found.push({ first, last, isSure: most >= EVIDENCE.sure });
      for (let place = first; most >= EVIDENCE.sure && place <= last; place++) taken[place] = true;
    };
    for (const [place, share] of shares.entries()) {
      run.sum += taken[place] ? 0 : evidence(share);
      run.bad += taken[place] ? 0 : share.bad;
      if (run.sum > run.most) Object.assign(run, { most: run.sum, last: place, badAtMost: run.bad });
      if (run.sum > 0 && run.most - run.sum < EVIDENCE.sure) continue;
      close(EVIDENCE.sure);
      run = fresh(place + 1);
    }
    close(run.sum >= EVIDENCE.suspect ? EVIDENCE.suspect : EVIDENCE.sure);
  }
  return found.sort((one, other) => one.last - other.last);
}

/** Whether chance does not explain that two shares differ, by the G-test. */
export function differ(one: Share, other: Share): boolean {
  const likelihood = ({ all, bad }: Share) =>
    [bad, all - bad].reduce((sum, count) => (count > 0 ? sum + count * Math.log(count / all) : sum), 0);
  return likelihood(one) + likelihood(other) - likelihood(sumOf([one, other])) >= EVIDENCE.different;
}

/** Whether the requests were enough, and good enough, to show that the system is healthy. */
export function showsHealth(share: Share, usual: number): boolean {
  return -evidenceFor(BROKEN_ODDS, usual)(share) >= EVIDENCE.healthy;
}
