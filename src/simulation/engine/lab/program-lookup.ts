import type { Container } from '../../daemon';
import type { ProgramLookup } from '../../network/libnetwork';
import { getaddrinfoCandidates } from '../../unix/programs/dns/dns-client';

/**
 * Reads what a program in a container uses besides the DNS: its hosts file and its search domains. Returns undefined
 * for a query that programs send straight to the DNS.
 */
export function planProgramLookup(container: Container, name: string, type: string): ProgramLookup | undefined {
  const { sandbox } = container;
  const process = container.serverProcess();
  if (!sandbox || !process || (type !== 'A' && type !== 'AAAA')) return undefined;

  const candidates = getaddrinfoCandidates(process, name);
  const hasAnswer = (candidate: string) => sandbox.lookup(withFinalDot(candidate), type).answers.length > 0;
  return {
    // No name in a hosts file ends in a dot.
    hosts: name.endsWith('.') ? '' : (process.fs.read('/etc/hosts') ?? ''),
    fullName: (candidates.length > 1 ? candidates.find(hasAnswer) : undefined) ?? name,
  };
}

export const withFinalDot = (name: string): string => (name.endsWith('.') ? name : `${name}.`);
