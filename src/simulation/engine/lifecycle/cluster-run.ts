import type { Ids } from '../../runtime';
import { fromBase64 } from '../../runtime/base64';
import type { Cluster } from '../cluster';
import type { EngineResponse } from '../http';
import { toRequest } from '../journal/entries';
import type { InputEntry, JournalEntry, RequestEntry } from '../journal/format';
import { isInput, isRequest } from '../journal/format';
import { RequestRunner } from '../request/request-runner';
import { EngineUnreachable } from '../request/unreachable';
import type { ClusterEnvironment } from './cluster-environment';
import { Pacer } from './pacer';

/** One run of a cluster: its simulation, its pacer and its request runner. */
export class ClusterRun {
  readonly pacer: Pacer;
  readonly requestRunner: RequestRunner;
  readonly #environment: ClusterEnvironment;

  /**
   * Without `pace`, the clock moves only when it is advanced explicitly. `requests` is the number of earlier requests.
   */
  constructor(
    readonly cluster: Cluster,
    environment: ClusterEnvironment,
    pace: { readonly speed?: number; readonly paused?: boolean } = { paused: true },
    requests = 0,
  ) {
    this.#environment = environment;
    const pacer = new Pacer(cluster.sim, environment.host, pace);
    this.pacer = pacer;
    const waits = (inFlight: number): void => {
      pacer.inFlight = inFlight;
    };
    this.requestRunner = new RequestRunner(cluster, environment.apiServer, waits, requests);
  }

  /**
   * Replays a journal entry at its time. The same entries always produce the same state, byte for byte. `answered`
   * receives a request's response, and `late` holds the IDs that the request generated after waiting. Returns the
   * response if it was synchronous.
   */
  async replay(
    entry: JournalEntry,
    answered?: (answer: Promise<EngineResponse>) => void,
    late?: Ids,
  ): Promise<EngineResponse | undefined> {
    await this.pacer.advanceTo(entry.t);
    if (isInput(entry)) await this.pacer.enter(() => this.deliver(entry));
    return isRequest(entry) ? await this.pacer.enter(() => this.#repeat(entry, answered, late)) : undefined;
  }

  /** Delivers a client's later input to its request. */
  deliver(entry: InputEntry): void {
    const line = this.requestRunner.line(entry.of);
    if (!line) return;
    if (entry.input !== undefined) line.data(fromBase64(entry.input));
    if (entry.end) line.end();
    if (entry.gone) line.gone();
  }

  #repeat(
    entry: RequestEntry,
    answered?: (answer: Promise<EngineResponse>) => void,
    late?: Ids,
  ): EngineResponse | undefined {
    if (entry.refused) {
      const { status, message } = entry.refused;
      this.requestRunner.skip();
      answered?.(Promise.resolve({ status, headers: {}, json: { message } }));
      return undefined;
    }
    const wantsInput = entry.headers?.upgrade !== undefined || entry.headers?.connection === 'Upgrade';
    const input = wantsInput ? { onData: () => {}, onEnd: () => {} } : undefined;
    try {
      const { response, atOnce } = this.requestRunner.begin(
        entry.node,
        toRequest(entry, this.#environment.blobs, { input }),
        {
          ...entry.ids,
          ...late,
        },
      );
      answered?.(response);
      return atOnce;
    } catch (error) {
      if (!(error instanceof EngineUnreachable)) throw error;
      return undefined;
    }
  }
}
