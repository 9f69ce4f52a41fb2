// The repairs of one map. Each is searched for only when somebody asks, and only once.
import type { TriedConnection } from '../../trials/connections/connection';

/** A repair that has worked on a copy, with translated texts. */
export interface RepairOffer {
  readonly title: string;
  /** Says what the repair changes, and what the copy has shown. */
  readonly note: string;
  apply(): Promise<unknown>;
}

export type FindRepair<Offer = RepairOffer> = (
  connection: TriedConnection,
  signal: AbortSignal,
) => Promise<Offer | undefined>;

export class RepairOffers<Offer extends RepairOffer = RepairOffer> {
  #offers = new Map<TriedConnection, Promise<Offer | undefined>>();
  /** The searches take turns. The last wish comes first, because the user looks at it now. */
  #waiting: { readonly connection: TriedConnection; readonly done: (offer: Offer | undefined) => void }[] = [];
  #abort = new AbortController();
  #isSearching = false;

  /** `onError` gets the errors of searches, which then offer nothing. */
  constructor(
    private readonly find: FindRepair<Offer>,
    private readonly onError: (error: unknown) => void,
  ) {}

  of(connection: TriedConnection): Promise<Offer | undefined> {
    if (!connection.mayBeRepaired) return Promise.resolve(undefined);

    const known = this.#offers.get(connection);
    if (known) {
      this.#waiting.sort((a, b) => Number(a.connection === connection) - Number(b.connection === connection));
      return known;
    }

    const offer = new Promise<Offer | undefined>((done) => this.#waiting.push({ connection, done }));
    this.#offers.set(connection, offer);
    void this.#searchAll();
    return offer;
  }

  /** Stops all searches and forgets their results, because the files or the swarm have changed. */
  reset(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#offers = new Map();
    for (const { done } of this.#waiting.splice(0)) done(undefined);
  }

  async #searchAll(): Promise<void> {
    if (this.#isSearching) return;

    this.#isSearching = true;
    for (let next = this.#waiting.pop(); next; next = this.#waiting.pop()) {
      const { signal } = this.#abort;
      const offer = await this.find(next.connection, signal).catch((error: unknown) => {
        if (!signal.aborted) this.onError(error);
        return undefined;
      });
      next.done(signal.aborted ? undefined : offer);
    }
    this.#isSearching = false;
  }
}
