// Asks the table whether this Traefik accepts its settings, a service's labels or a file.
import type { TraefikEntry } from '../../formats/proxies/traefik/faults';
import { errorWithHint, isOutdated, otherReleases, traefikFaults } from '../../formats/proxies/traefik/faults';
import type { TraefikPart, TraefikVersion } from '../../formats/proxies/traefik/table';

export interface Refusal {
  /** Traefik's error, if it certainly refuses the entries. */
  readonly error?: string | undefined;
  /** The same error with the name that was probably meant. */
  readonly explained?: string | undefined;
  /** The keys that it may refuse. */
  readonly doubts: readonly string[];
}

/**
 * A release that is newer than the table may have more names, but it accepts no outdated static setting again. A wrong
 * value is only a doubt, because a copy of a swarm may have an example or a placeholder in its place.
 */
export function refusalOf(
  part: TraefikPart,
  entries: readonly TraefikEntry[],
  { release, isInTable, isAtLeast }: TraefikVersion,
): Refusal {
  const faults = traefikFaults(part, entries, release).sort((a, b) => (a.entry[0] < b.entry[0] ? -1 : 1));
  const sure = faults.find((fault) =>
    isInTable ? fault.kind !== 'value' : isAtLeast && part === 'static' && isOutdated(fault, release),
  );
  return {
    error: sure?.error,
    explained: sure && errorWithHint(sure, release),
    doubts: faults.map(({ entry: [key] }) => key),
  };
}

/** Traefik 3 has no notice for these settings of version 2, and refuses them like any unknown name. */
const removedWithoutNotice = /^(?:swarmmoderefreshseconds|influxdb)$/i;

/** Returns the line that Traefik 3 logs about a static setting of version 2, before it ends. */
export function removalNotice(
  entries: readonly TraefikEntry[],
  { release, isAtLeast }: TraefikVersion,
): string | undefined {
  const removed = traefikFaults('static', isAtLeast ? entries : [], release).find(
    (fault) =>
      fault.kind === 'name' &&
      otherReleases(fault.spans, release).removedIn === '3.0.0' &&
      !removedWithoutNotice.test(fault.part.text),
  );
  if (!removed) return undefined;

  const { offset, text } = removed.part;
  const message = /^swarmmode$/i.test(text)
    ? 'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.'
    : `${removed.entry[0].slice(0, offset + text.length)} has been removed in v3, please remove it from the install configuration for Traefik to start.`;
  const guide =
    'For more information please read the migration guide: https://doc.traefik.io/traefik/migrate/v2-to-v3-details/';
  return JSON.stringify({ level: 'error', message: `${message} ${guide}` });
}
