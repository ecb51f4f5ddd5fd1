import { MalformedError } from '../../../kit/binary.ts';
import type { Evidence, Message, NodeIndex, Report, Statement } from '../core/types.ts';
import type { NodeDecorators } from '../faults/avalanche_faults.ts';
import type { MessageRefusal } from '../metrics.ts';
import type { Validators } from '../signatures/validators.ts';
import type { Archive } from '../storage/archive.ts';
import { decodeEnvelope, type Envelope } from '../wire/envelope.ts';
import type { Answers } from './answers.ts';
import type { Certificates } from './certificates.ts';
import type { Checks } from './checks.ts';
import type { ContentCache } from './content_cache.ts';
import type { ContradictionDetector } from './contradiction_detector.ts';
import type { Delivery } from './delivery.ts';
import type { InputScheduler } from './input_scheduler.ts';
import { envelopesIn } from './outbox.ts';
import type { PeerRequests } from './peer_requests.ts';
import { Quotas } from './quotas.ts';
import type { RepeatableStatement } from './repeat_filter.ts';
import type { Vertices } from './vertices.ts';

/**
 * Bytes from one process that are worked on at once. Until then nothing more is read from it, so a flood costs little memory and time, as with
 * avalanchego's throttler of inbound messages (`network/throttling`).
 */
const UNDER_WAY_MAX = 2 * 1024 * 1024;
/** Added for each envelope, and for each node that a message is for: they cost more than their bytes. */
const ENVELOPE_BYTES = 1024;
const NODE_BYTES = 1024;
/** For this long a process is ignored after it sent something invalid, which no honest process does. */
const IGNORED_MS = 100;

export interface IncomingParts {
  readonly validators: Validators;
  readonly checks: Checks;
  readonly archive: Pick<Archive, 'putReports' | 'putStatements'>;
  readonly cache: ContentCache;
  readonly peerRequests: Pick<PeerRequests, 'found'>;
  readonly vertices: Pick<Vertices, 'take' | 'arrived'>;
  readonly certificates: Pick<Certificates, 'take'>;
  readonly answers: Answers;
  readonly scheduler: Pick<InputScheduler, 'deliver'>;
  readonly delivery: Pick<Delivery, 'deliver' | 'recall' | 'placesOf'>;
  readonly contradictions: Pick<ContradictionDetector, 'check'>;
  readonly onEvidence: (evidence: Evidence) => void;
  /** Only with `--faults`. */
  readonly deliver?: NodeDecorators['deliver'];
  readonly onRefused: (process: number, reason: MessageRefusal, problem?: string) => void;
  readonly onFailure: (error: Error) => void;
}

/** Checks everything that other processes send before it reaches the nodes of this process. */
export class Incoming {
  readonly #parts: IncomingParts;
  readonly #underWay = new Quotas(UNDER_WAY_MAX);

  constructor(parts: IncomingParts) {
    this.#parts = parts;
  }

  /** @param process the authenticated sender @returns null, or a promise to wait for before more of its frames are read */
  receive(process: number, frame: Uint8Array): Promise<void> | null {
    const envelopes = envelopesIn(frame);
    return this.#begin(process, envelopes) ? null : this.#goOn(process, envelopes);
  }

  /** Ignores the process for a moment. */
  ignore(process: number): void {
    this.#underWay.add(process, UNDER_WAY_MAX);
    setTimeout(() => this.#underWay.remove(process, UNDER_WAY_MAX), IGNORED_MS).unref();
  }

  async #goOn(process: number, envelopes: Iterator<Uint8Array>): Promise<void> {
    do await this.#underWay.room(process);
    while (!this.#begin(process, envelopes));
  }

  /** @returns false when the quota of the process is used up and envelopes are left */
  #begin(process: number, envelopes: Iterator<Uint8Array>): boolean {
    while (!this.#underWay.isFull(process))
      try {
        const { value, done } = envelopes.next();
        if (done) return true;
        this.#open(process, value);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        this.#refuse(process, 'malformed', error.message);
        return true;
      }
    return false;
  }

  /** @throws MalformedError */
  #open(process: number, bytes: Uint8Array): void {
    const { deliver = (it, next) => next(it) } = this.#parts;
    deliver(decodeEnvelope(bytes), (it) => void this.#work(process, it, costOf(it, bytes.length)));
  }

  #refuse(process: number, reason: MessageRefusal, problem?: string): void {
    this.#parts.onRefused(process, reason, problem);
    this.ignore(process);
  }

  async #work(process: number, envelope: Envelope, cost: number): Promise<void> {
    this.#underWay.add(process, cost);
    try {
      await this.#take(process, envelope);
    } catch (error) {
      this.#parts.onFailure(error as Error);
    }
    this.#underWay.remove(process, cost);
  }

  /** Resolves when all work on it is done. */
  async #take(process: number, envelope: Envelope): Promise<void> {
    const { certificates, vertices, answers } = this.#parts;
    switch (envelope.type) {
      case 'messages':
        return this.#takeMessage(process, envelope);
      case 'statement':
        return this.#takeStatement(process, envelope.statement, envelope.to);
      case 'want':
        return answers.content(envelope.ids, process);
      case 'found':
        await Promise.all([
          ...envelope.vertices.map((vertex) => vertices.take(vertex, process)),
          ...envelope.reports.map((report) => this.#takeReport(process, report)),
        ]);
        return;
      case 'wantCertificates':
        return answers.certificates(envelope.height, process);
      case 'certificates':
        if (!(await certificates.take(envelope.certificates, process))) this.#refuse(process, 'signature');
    }
  }

  async #takeMessage(process: number, { from, to, message }: Envelope & { type: 'messages' }): Promise<void> {
    const { validators, scheduler, delivery, vertices } = this.#parts;
    const stranger = from.find((sender) => validators.processOf(sender) !== process);
    if (stranger !== undefined || from.length === 0)
      return this.#refuse(process, 'sender', `a message of node ${stranger ?? 'none'}`);
    // A query follows its vertex at once. Before that is durable here, every node would answer no.
    if (message.type === 'query') await vertices.arrived(message.vertices);
    const places = delivery.placesOf(to);
    const checked = message.type === 'ballots' ? await this.#checkedBallots(process, message) : message;
    await new Promise<void>((done) =>
      scheduler.deliver(
        { type: 'message', from: from[0]!, senders: [...new Set(from)], message: checked },
        places,
        done,
      ),
    );
  }

  async #checkedBallots(process: number, { ballots }: Message & { type: 'ballots' }): Promise<Message> {
    const { checks } = this.#parts;
    const answers = await Promise.all(ballots.map((ballot) => checks.ballot(ballot)));
    if (!answers.every(Boolean)) this.#refuse(process, 'signature');
    return { type: 'ballots', ballots: ballots.filter((_, i) => answers[i]) };
  }

  async #takeStatement(process: number, statement: Statement, to: readonly NodeIndex[] | null): Promise<void> {
    const { vertices, checks, delivery } = this.#parts;
    if (statement.type === 'vertex') return vertices.take(statement.vertex, process);
    if (statement.type === 'preference')
      return this.#refuse(process, 'malformed', 'a preference, which no node may send');
    const known = delivery.recall(statement);
    if (known === undefined && !(await checks.statement(statement))) return this.#refuse(process, 'signature');
    const isUseful = delivery.deliver(known ?? statement, to === null ? undefined : delivery.placesOf(to));
    // Statements for heights far ahead are not kept: there could be any number of them.
    if (known === undefined && isUseful) await this.#look(statement);
  }

  /** @param statement a new one with a valid signature */
  async #look(statement: RepeatableStatement): Promise<void> {
    const evidence = this.#parts.contradictions.check(statement);
    if (evidence !== null) this.#parts.onEvidence(evidence);
    if (statement.type === 'report') await this.#keep(statement.report);
    // When it is certified, this may be the only process that has it: its leader may be gone, and the others restarted.
    if (statement.type === 'proposal') await this.#parts.archive.putStatements([statement]);
  }

  /** For all nodes of this process, whichever asked for it. */
  async #takeReport(process: number, report: Report): Promise<void> {
    const { checks, scheduler } = this.#parts;
    if (!(await checks.report(report))) return this.#refuse(process, 'signature');
    const kept = this.#keep(report);
    scheduler.deliver({ type: 'found', vertices: [], reports: [report] });
    await kept;
  }

  async #keep(report: Report): Promise<void> {
    const { cache, archive, peerRequests } = this.#parts;
    peerRequests.found(report.id);
    if (cache.has(report.id)) return;
    cache.keepReport(report);
    await archive.putReports([report]);
  }
}

function costOf(envelope: Envelope, bytes: number): number {
  const cost = ENVELOPE_BYTES + bytes;
  if (envelope.type !== 'messages') return cost;
  // Queries come after all other work and are dropped when they are too old, so they must not wait outside.
  return envelope.message.type === 'query' ? cost / 4 : cost + envelope.to.length * NODE_BYTES;
}
