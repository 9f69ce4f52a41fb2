// The servers of HAProxy's backends, and their addresses.

import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { noteCachedAddress } from '../../common/upstreams';
import type { Line, Section } from './rules';

interface Server {
  readonly name: string;
  readonly host: string;
  readonly port: number | undefined;
  readonly isBackup: boolean;
  readonly line: Line;
}

/** A server from a `server` or `server-template` line. `options` includes those of `default-server`. */
interface Slot extends Server {
  readonly isTemplate: boolean;
  readonly options: readonly string[];
}

const mostSlots = 1_000;
/** The number of servers assumed for a `server-template` whose count is a variable. */
const usualSlots = 20;

/** Parses a section's `server` and `server-template` lines. */
export function serversOf({ lines }: Section): readonly Server[] {
  return lines.flatMap((line) => {
    const [word, name = '', ...rest] = line.words;
    const place = word === 'server' ? rest[0] : word === 'server-template' ? rest[1] : undefined;
    if (place === undefined) return [];
    const [, host = '', port] = /^(?:ipv4@)?\[?([^\]:]*)\]?(?::(\d+))?$/.exec(place) ?? [];
    return [{ name, host, port: port ? Number(port) : undefined, isBackup: rest.includes('backup'), line }];
  });
}

/** Returns a section's servers, with each `server-template` expanded to its count or range. */
export function slotsOf(section: Section, optionsOf: (words: readonly string[]) => readonly string[]): Slot[] {
  return serversOf(section).flatMap((server): Slot[] => {
    const { words } = server.line;
    const slot = { ...server, isTemplate: words[0] === 'server-template', options: optionsOf(words) };
    if (!slot.isTemplate) return [slot];
    const [, first = 1, last = usualSlots] = /^(?:(\d+)-)?(\d+)$/.exec(words[2]!) ?? [];
    const length = Math.min(mostSlots, Number(last) - Number(first) + 1);
    return Array.from({ length }, (_, at) => ({ ...slot, name: `${server.name}${Number(first) + at}` }));
  });
}

/**
 * Caches one address per server. A server keeps the first address found; with `resolvers`, only while its name still
 * resolves to it.
 */
export class Addresses {
  readonly #kept = new Map<string, string>();

  /**
   * Returns a backend's servers with their addresses (empty if none). `isStale` is true if a server lost its address,
   * or its name no longer resolves to it.
   */
  of(process: Process, backend: string, slots: readonly Slot[]) {
    const lookUp = (host: string) => (/^[\d.]+$/.test(host) ? [host] : hostAddresses(process, host).toSorted());
    const names = new Map([...new Set(slots.map(({ host }) => host))].map((host) => [host, lookUp(host)]));
    const keyOf = ({ name, host }: Slot) => `${backend}/${name} ${host}`;
    const held = slots.map((slot) => {
      const kept = this.#kept.get(keyOf(slot));
      return kept && (!slot.options.includes('resolvers') || names.get(slot.host)!.includes(kept)) ? kept : undefined;
    });
    const taken = new Set(slots.map(({ port }, at) => `${held[at]}:${port}`));
    return slots.map((slot, at) => {
      const found = names.get(slot.host)!;
      const follows = slot.options.includes('resolvers');
      const isSpare = slot.isTemplate && follows;
      const address =
        held[at] ??
        found.find((one) => !taken.has(`${one}:${slot.port}`)) ??
        (isSpare ? undefined : found[at % found.length]) ??
        '';
      taken.add(`${address}:${slot.port}`);
      if (address) this.#kept.set(keyOf(slot), address);
      if (address && !follows) noteCachedAddress(process, 'HAProxy', slot.host, address, 'server … resolvers docker');
      // A server without `resolvers` must have had an address at startup, even if the saved swarm doesn't record it.
      const hadOne = !isSpare && (!follows || this.#kept.has(keyOf(slot)));
      return { ...slot, address, isStale: hadOne && !found.includes(address) };
    });
  }
}
