// Says what becomes of the services that a change takes out of their stack's files.
import type { Plan } from './plan';

export interface RemovedService {
  readonly service: string;
  /** Without `--prune`, Docker leaves the service running. */
  readonly isPruned: boolean;
  /** The services that still reach it, and the host names that they use. */
  readonly clients: readonly { readonly service: string; readonly host: string }[];
}

export function listRemovedServices({ services = [], compared }: Plan): RemovedService[] {
  const removed = services.filter(({ change }) => change === 'remove' || change === 'leave');
  const isRemoved = (name: string) => removed.some(({ service }) => service === name);
  const ofOthers = (compared?.connections ?? []).filter(({ service }) => !isRemoved(service));

  return removed.map(({ service, change }) => {
    const calls = ofOthers.filter(({ leadsTo }) => leadsTo?.includes(service));
    return { service, isPruned: change === 'remove', clients: calls.map(({ service, host }) => ({ service, host })) };
  });
}
