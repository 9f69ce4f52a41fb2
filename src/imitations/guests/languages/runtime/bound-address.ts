import type { Process } from '../../../../simulation/unix';
import { hostnameOf } from '../../../../simulation/unix/machine';
import { hostAddresses } from '../../../../simulation/unix/programs/dns/dns-client';

/**
 * Returns true if a server bound to an address or name accepts a client. A server bound to its host name refuses
 * loopback clients.
 */
export function isOpenTo(client: string, address: string, process: Process): boolean {
  const isLoopback = client.startsWith('127.');
  if (/^(?:127\.|localhost$)/.test(address)) return isLoopback;
  if (!isLoopback || address === '' || address === '0.0.0.0') return true;
  const hostname = hostnameOf(process);
  if (address !== hostname && !/^\d+\./.test(address)) return true;
  const own = hostAddresses(process, hostname).filter((listed) => !listed.startsWith('127.'));
  return address === hostname ? own.length === 0 : !own.includes(address);
}
