// Tells the swarm's own join tokens and unlock keys from those of other swarms.
import { splitPath } from '../../router/version';
import type { StateRecord } from '../../state/state';
import type { JournalEntry, RequestEntry } from '../format';
import { isInput, isRequest } from '../format';

/** Matches each join token and unlock key. */
export const swarmKeys = /SWMTKN-\d-[\w-]{20,}|SWMKEY-\d-[A-Za-z0-9+/]{20,}/g;

const issuingFields = new Set(['JoinTokens', 'UnlockKey', 'unlockKey']);
const keysIn = (value: unknown): string[] => JSON.stringify(value ?? '').match(swarmKeys) ?? [];

/** Collects the keys that a journal's swarm has issued or accepted. A replay needs no others. */
export class OwnKeys {
  readonly keys = new Set<string>();
  /** The tokens of the joins, by the request's number. A join has succeeded if it made a node. */
  readonly #joins = new Map<number, readonly string[]>();
  #nextRequest: number;

  /** `requests` counts the requests before the journal's stored state. */
  constructor(requests: number) {
    this.#nextRequest = requests;
  }

  read(line: JournalEntry | StateRecord): void {
    for (const key of this.#ownIn(line)) this.keys.add(key);
  }

  #ownIn(line: JournalEntry | StateRecord): readonly string[] {
    if ('kind' in line) return issuedIn(line);
    if (isRequest(line)) return this.#ownInRequest(line, this.#nextRequest++);
    if (!isInput(line)) return [];

    const joined = line.ids?.node && this.#joins.get(line.of);
    return [...keysIn(line.ids), ...(joined ?? [])];
  }

  #ownInRequest({ path, body, text, ids, accepted }: RequestEntry, number: number): readonly string[] {
    const route = splitPath(path).path;
    if (route !== '/swarm/join' && route !== '/swarm/unlock') return keysIn(ids);

    const given = keysIn(body ?? text);
    this.#joins.set(number, given);
    // The journals of early releases don't say whether a request succeeded.
    if (accepted === undefined) return given;
    return ids?.node || (accepted && route === '/swarm/unlock') ? given : [];
  }
}

/** Returns the keys in the cluster's object, and the one that a locked manager waits for. */
function issuedIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];

  return Object.entries(value).flatMap(([name, member]) => {
    if (name === 'Labels') return [];
    return issuingFields.has(name) ? keysIn(member) : issuedIn(member);
  });
}
