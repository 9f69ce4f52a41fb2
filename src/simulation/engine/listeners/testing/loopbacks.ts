import os from 'node:os';

/** This machine's loopback addresses. Some machines have no IPv6. */
export const loopbacks: readonly string[] = Object.values(os.networkInterfaces())
  .flatMap((addresses) => addresses ?? [])
  .filter(({ internal, address }) => internal && (address === '127.0.0.1' || address === '::1'))
  .map(({ address }) => address);
