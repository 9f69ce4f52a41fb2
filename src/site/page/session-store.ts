/** The storage key under which this tab's swarm survives a reload. */

const key = 'swarmscope.swarm';

/** Stores the journal together with the current URL fragment, so that it isn't restored for a link to another swarm. */
export function storeTabJournal(journal: string): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ link: location.hash, journal }));
  } catch {
    // Storage is full or disabled. An older journal would be wrong, so remove it.
    sessionStorage.removeItem(key);
  }
}

export function readStoredJournal(): { readonly journal?: string } {
  try {
    const { link, journal } = JSON.parse(sessionStorage.getItem(key) ?? '{}') as Record<string, unknown>;
    return link === location.hash && typeof journal === 'string' ? { journal } : {};
  } catch {
    return {};
  }
}
