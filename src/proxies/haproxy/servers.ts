// The servers of HAProxy's backends, and their addresses.

import { say } from '../../formats/message';
import type { Backend } from '../../simulation/daemon/proxy-routes';
import type { Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import { noteCachedAddress } from '../upstreams';
import type { Line, Section } from './rules';
import { wordAfter } from './rules';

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

const resolversAdvice =
  'server … resolvers docker (with a section "resolvers docker" that has "nameserver dns 127.0.0.11:53")';
const ipAddress = /^[\d.]+$/;

/**
 * Returns when HAProxy looks up a server's name, if it starts without an address for it and has no `resolvers` to
 * try again.
 */
export function onlyLookup({ host, options }: Slot): 'at the start' | 'never' | undefined {
  const methods = wordAfter(options, 'init-addr')?.split(',') ?? [];
  if (!methods.includes('none') || options.includes('resolvers') || ipAddress.test(host)) return undefined;
  return methods.slice(0, methods.indexOf('none')).includes('libc') ? 'at the start' : 'never';
}

/** Says for the connection checks which address HAProxy keeps for a server, or why it has none. */
export function addressFacts(slot: Slot, address: string): Pick<Backend, 'error' | 'fix' | 'kept'> {
  if (slot.options.includes('resolvers')) return {};
  if (address) return { kept: { addresses: [address], setting: resolversAdvice } };

  const lookup = onlyLookup(slot);
  const fix = say('Let HAProxy resolve the name while it runs: {0}', resolversAdvice);
  if (lookup === 'never') return { error: `${slot.host} has no address with "init-addr none" and no resolvers`, fix };
  return lookup ? { kept: { addresses: [], setting: resolversAdvice }, fix } : {};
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
    const lookUp = (host: string) => (ipAddress.test(host) ? [host] : hostAddresses(process, host).toSorted());
    const names = new Map([...new Set(slots.map(({ host }) => host))].map((host) => [host, lookUp(host)]));
    const keyOf = ({ name, host }: Slot) => `${backend}/${name} ${host}`;
    const held = slots.map((slot) => {
      const kept = this.#kept.get(keyOf(slot));
      const lookup = onlyLookup(slot);
      if (lookup) return lookup === 'never' ? '' : kept;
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
      if (address || onlyLookup(slot)) this.#kept.set(keyOf(slot), address);
      if (address && !follows) noteCachedAddress(process, 'HAProxy', slot.host, address, resolversAdvice);
      // A server without `resolvers` must have had an address at startup, even if the saved swarm doesn't record it.
      const hadOne = !isSpare && (!follows || this.#kept.has(keyOf(slot)));
      return { ...slot, address, isStale: hadOne && !found.includes(address) };
    });
  }
}
