import { CheckedTransport } from '../checked-transport';
import { DialTransport } from '../dial-transport';
import type { Transport } from '../transport';
import { negotiatedVersion, VersionedTransport } from '../versioned-transport';
import type { EngineTls } from './endpoint';
import { redactedHost } from './endpoint';
import type { EngineOptions } from './real-engine';

export interface RealOptions extends EngineOptions {
  readonly label?: string;
  /** A fixed API version in the form of DOCKER_API_VERSION, instead of the newest that both sides support. */
  readonly version?: string | undefined;
}

/**
 * Connects to a real engine. The transport adds the API version to each path, and checks each response. Rejects for an
 * invalid address or version.
 */
export async function realTransport(host: string, tls?: EngineTls, options: RealOptions = {}): Promise<Transport> {
  const { label = host } = options;
  const version = parseApiVersion(options.version ?? '');
  const { realEngine } = await import('./real-engine');
  const dialled = new DialTransport(redactedHost(label), realEngine({ host, ...(tls && { tls }) }, options));
  return new CheckedTransport(
    new VersionedTransport(dialled, version ? async () => version : negotiatedVersion(dialled)),
  );
}

/** Reads `1.44` or `v1.44`. An empty result means that the version is negotiated. */
function parseApiVersion(text: string): string {
  const version = text.trim().replace(/^v/, '');
  if (version === '' || /^\d+\.\d+$/.test(version)) return version;
  throw new Error(`invalid API version (${text.trim()}): must be formatted <major>.<minor>`);
}
