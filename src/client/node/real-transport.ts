import { CheckedTransport } from '../checked-transport';
import { DialTransport } from '../dial-transport';
import type { Transport } from '../transport';
import { negotiatedVersion, VersionedTransport } from '../versioned-transport';
import type { EngineTls } from './endpoint';
import { redactedHost } from './endpoint';

export interface RealOptions {
  readonly label?: string;
  /** A fixed API version, instead of the newest that both sides support. */
  readonly version?: string | undefined;
}

/**
 * Connects to a real engine. The transport adds the API version to each path, and checks each response. Rejects for an
 * invalid address.
 */
export async function realTransport(host: string, tls?: EngineTls, options: RealOptions = {}): Promise<Transport> {
  const { label = host, version } = options;
  const { realEngine } = await import('./real-engine');
  const dialled = new DialTransport(redactedHost(label), realEngine({ host, ...(tls && { tls }) }));
  return new CheckedTransport(
    new VersionedTransport(dialled, version ? async () => version : negotiatedVersion(dialled)),
  );
}
