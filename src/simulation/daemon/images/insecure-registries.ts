import { cidrsOverlap } from '../../network/ipam';

export const isLoopback = (host: string): boolean => host === 'localhost' || host.startsWith('127.');

export const isCidr = (name: string): boolean => /^[\d.]+\/\d+$/.test(name);

/** Returns true if a list contains a registry, by `host:port` or by a CIDR block that contains its address. */
export const isInsecure = (list: readonly string[], registry: string, address: string | undefined): boolean =>
  list.some((entry) =>
    isCidr(entry)
      ? address !== undefined && cidrsOverlap(entry, `${address}/32`)
      : entry.replace(/^https?:\/\//, '') === registry,
  );
