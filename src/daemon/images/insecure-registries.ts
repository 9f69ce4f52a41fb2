import { overlaps } from '../../network/ipam';

export const isLoopback = (host: string): boolean => host === 'localhost' || host.startsWith('127.');

export const isBlock = (name: string): boolean => /^[\d.]+\/\d+$/.test(name);

/** Returns true if a list contains a registry, by `host:port` or by a CIDR block that contains its address. */
export const isInsecure = (list: readonly string[], registry: string, address: string | undefined): boolean =>
  list.some((one) =>
    isBlock(one)
      ? address !== undefined && overlaps(one, `${address}/32`)
      : one.replace(/^https?:\/\//, '') === registry,
  );
