import type { LabNode } from '../../api';
import { cutSeparates } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Process } from '../../simulation/unix';
import type { Neighbour } from '../../simulation/unix/outside';
import { hasAddress, hasHostname, isOn } from '../../terminal/shell/engines';

/** Returns true for a loopback address, and for 0.0.0.0, which also connects to the local machine. */
export const isOwnAddress = (address: string): boolean => address.startsWith('127.') || address === '0.0.0.0';

export const isInternetAddress = (address: string): boolean => address.startsWith('203.0.113.');

/** Matches the names that scripts typically give swarm machines, such as `worker1` and `swarm-node-02.example.com`. */
export const machineNamePattern =
  /^((?:[a-z]+[-_])*(?:(?:node|worker|manager|master|m|w|mgr|wrk|vm|machine|host)[-_]?\d{1,3}|(?:manager|master|worker)$))(?:\.[a-z][\w-]*)*$/i;

/** Finds the simulated machine with a given name or address. */
export async function machineAt(
  { lab }: EngineClient,
  host: string,
  here: string,
  ignoresDomains = false,
): Promise<Neighbour | undefined> {
  const isOwn = /^(?:localhost|127\.0\.0\.1|::1)$/.test(host);
  const nodes = await lab.nodes();
  const named = nodes.find((node) =>
    isOwn
      ? hasHostname(node, here)
      : hasAddress(node, host) ||
        hasHostname(node, host) ||
        (ignoresDomains && hasHostname(node, host.replace(/\..*/, ''))),
  );
  // As with a DNS search domain, a short name also matches a fully qualified one.
  const found = named ?? nodes.find(({ Hostname, renamed = Hostname }) => renamed.startsWith(`${host}.`));
  if (!found) return undefined;
  const { Hostname: name, renamed: hostname = name, Address: address, notes } = found;
  return { name, hostname, address, isOn: isOn(found), ...(notes && { notes }) };
}

/** Returns true if the link between a process's machine and another machine is cut. */
export async function isLinkCut({ lab }: EngineClient, { hostname }: Process, { Hostname }: LabNode): Promise<boolean> {
  return (await lab.faults()).some((one) => one.kind === 'cut' && !one.plane && cutSeparates(one, hostname, Hostname));
}
