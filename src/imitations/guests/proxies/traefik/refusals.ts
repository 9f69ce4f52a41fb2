// Asks the table whether this Traefik accepts its settings, a service's labels or a file.
import type { TraefikEntry } from '../../../../formats/proxies/traefik/faults';
import { errorWithHint, traefikFaults } from '../../../../formats/proxies/traefik/faults';
import type { TraefikPart, TraefikVersion } from '../../../../formats/proxies/traefik/table';

export interface Refusal {
  /** Traefik's error, if it certainly refuses the entries. */
  readonly error?: string | undefined;
  /** The same error with the name that was probably meant. */
  readonly explained?: string | undefined;
  /** The keys that it may refuse. */
  readonly doubts: readonly string[];
}

/**
 * A release that is newer than the table may have more names. A wrong value is only a doubt too, because a copy of a
 * swarm may have an example or a placeholder in its place.
 */
export function refusalOf(
  part: TraefikPart,
  entries: readonly TraefikEntry[],
  { release, isInTable }: TraefikVersion,
): Refusal {
  const faults = traefikFaults(part, entries, release).sort((a, b) => (a.entry[0] < b.entry[0] ? -1 : 1));
  const sure = isInTable ? faults.find(({ kind }) => kind !== 'value') : undefined;
  return {
    error: sure?.error,
    explained: sure && errorWithHint(sure, release),
    doubts: faults.map(({ entry: [key] }) => key),
  };
}
