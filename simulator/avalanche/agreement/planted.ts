import { heightOf } from '../../../services/avalanche/core/statements.ts';
import type { Proposal, Report } from '../../../services/avalanche/core/types.ts';
import { Ballots, type Cast } from '../../../services/avalanche/core/voter/ballots.ts';
import type { PlantedBug } from '../../planted.ts';
import type { AvalancheVariation } from '../types.ts';

class TakesOldReports extends Ballots {
  override notarize(proposal: Proposal, reports: readonly Report[]): Cast | null {
    const redated = reports.map((report) => ({ ...report, height: proposal.checkpoint.height }));
    return super.notarize(proposal, redated);
  }
}

class LooksOneViewBack extends Ballots {
  override notarize(proposal: Proposal, reports: readonly Report[]): Cast | null {
    const { agreement } = this;
    agreement.mayPropose = (id, view) =>
      view === 0 || agreement.isSkipped(view - 1) || agreement.notarized(view - 1) === id;
    return super.notarize(proposal, reports);
  }
}

class RestoresOneHeight extends Ballots {
  constructor(...[parts, chain, stored]: ConstructorParameters<typeof Ballots>) {
    const current = stored.filter((statement) => heightOf(statement) === chain.height + 1);
    super(parts, chain, current);
  }
}

/** These are planted only in the exhaustive search. */
export const plantedBallotBugs: readonly PlantedBug<AvalancheVariation>[] = [
  {
    name: 'old-reports',
    mistake: 'a checkpoint may consist of reports for another height',
    caughtBy: ['validity'],
    seedsMax: Number.POSITIVE_INFINITY,
    variation: { ballots: TakesOldReports },
  },
  {
    name: 'one-view-back',
    mistake: 'any checkpoint may follow a skipped view, whatever was notarized before that',
    caughtBy: ['agreement'],
    seedsMax: Number.POSITIVE_INFINITY,
    variation: { ballots: LooksOneViewBack },
  },
  {
    name: 'later-ballots-forgotten',
    mistake: 'a start from an older checkpoint forgets the ballots of later heights',
    caughtBy: ['evidence'],
    seedsMax: Number.POSITIVE_INFINITY,
    variation: { ballots: RestoresOneHeight },
  },
];
