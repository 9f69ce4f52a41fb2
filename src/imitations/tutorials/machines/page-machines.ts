// Finds the names of the author's machines in a tutorial's prompts and in its `docker node ls` output.

import { callsOthers } from '../pages/machine-calls';
import { stepsOf } from '../pages/page-steps';
import { roleByName } from '../pages/roles';
import type { Step } from '../pages/step-machines';
import { managerOnlyCommand, nodeRow } from '../pages/step-machines';
import type { Expected } from './expected';
import { domainSuffix } from './named-nodes';
import { isServerName } from './side-servers';

const isName = (host: string): boolean => /^(?!localhost\b)[a-z][a-z\d.-]*$/i.test(host);

const exportsFolders = ({ command }: Step): boolean => command[0]!.includes('/etc/exports');

/**
 * Returns the tutorial's NFS server, if exactly one machine exports folders and they are mounted from exactly one
 * address.
 */
function fileServerOf(steps: readonly Step[]): { readonly name: string; readonly address: string } | undefined {
  const names = new Set(steps.filter(exportsFolders).map(({ host }) => host));
  const typed = steps.flatMap(({ command }) => command).join('\n');
  const addresses = new Set(
    typed.match(/(?<=[=,"']addr=|\bshowmount -e +|\b(?:mount .*|device=["']?)(?=[\d.]+:\/))\b\d+(?:\.\d+){3}\b/g),
  );
  const [[name], [address]] = [names, addresses];
  // Reject loopback and 192.168.99.x addresses, which the simulated machines already use.
  const isFree = address && !/^(?:127|192\.168\.99)\./.test(address);
  return name && isFree && names.size === 1 && addresses.size === 1 ? { name, address } : undefined;
}

/**
 * Returns true if a machine exports folders or is named like a server, and the tutorial neither runs docker on it nor
 * uses it as a node.
 */
const onlyServes = (name: string, steps: readonly Step[]): boolean =>
  !roleByName(name) &&
  (isServerName(name) || steps.some((step) => step.host === name && exportsFolders(step))) &&
  !steps.some(({ host, command }) => {
    const line = command.join(' ');
    const isNode = /\bdocker node |\bnode\.hostname/.test(line) && line.split(/[^\w.-]+/).includes(name);
    return isNode || (host === name && /\bdocker /.test(line));
  });

/**
 * Returns a machine's role in the swarm when the tutorial starts. `listed` is its first manager status in `docker node
 * ls`, which is empty for a worker.
 */
function placeOf(name: string, steps: readonly Step[], listed: string | undefined): 'manager' | 'none' | 'worker' {
  const typed = steps.filter(({ host }) => host === name);
  const first = typed.find(
    ({ command }) => managerOnlyCommand.test(command[0]!) || /\bswarm (?:join|leave)\b/.test(command[0]!),
  );
  if (/\bswarm join /.test(first?.command[0] ?? '')) return 'none';
  const change = steps
    .map(({ command }) => command.join(' ').split(/[\s=]+/))
    .find(
      (words) =>
        words.includes('node') &&
        words.includes(name) &&
        words.some((word) => /^(?:promote|demote|--role)$/.test(word)),
    );
  if (change)
    return change.includes('demote') || change[change.indexOf('--role') + 1] === 'worker' ? 'manager' : 'worker';
  if (listed !== undefined) return listed ? 'manager' : 'worker';
  if (first && managerOnlyCommand.test(first.command[0]!) && !first.shown.join().includes('not a swarm manager'))
    return 'manager';
  if (onlyServes(name, steps)) return 'none';
  // A machine that only runs ssh is the author's own computer, outside the swarm.
  return typed.every(({ command }) => !/\bdocker /.test(command[0]!)) &&
    typed.some(({ command }) => /\bssh /.test(command[0]!))
    ? 'none'
    : (roleByName(name) ?? 'worker');
}

/**
 * Replaces the machines in `wanted` with the tutorial's. If the tutorial creates its own swarm, only the shell's
 * machine takes its name from a prompt.
 */
export function withMachinesOf<Fitted extends Expected & { readonly note?: string | undefined }>(
  page: string,
  wanted: Fitted,
): Fitted {
  const { swarm } = wanted;
  const steps = stepsOf(page).filter(({ prompt }) => prompt === 'machine');
  // A prompt without a hostname belongs to the node that `docker node ls` marks with a star.
  const starred = steps.length > 0 ? /^[ \t]*[0-9a-z]{25} +\* +(\S+)/m.exec(page)?.[1] : undefined;
  const isAnonymous = steps.every(({ host, command }) => !isName(host) && !callsOthers.test(command[0]!));
  const own = (isAnonymous ? starred : steps[0]?.host) ?? '';
  if (!wanted.isOpen || wanted.host !== undefined || typeof swarm.nodes !== 'number' || !isName(own)) return wanted;
  const hosts = new Set(steps.map(({ host }) => host).filter(isName));
  const listed = new Map<string, string>();
  for (const [, whole = '', state = ''] of page.matchAll(nodeRow)) {
    // Prompts show hostnames without the domain.
    const name = hosts.has(whole.split('.')[0]!) ? whole.split('.')[0]! : whole;
    if (isName(name) && !listed.has(name)) listed.set(name, state);
  }
  const names = [...new Set([...hosts, ...listed.keys(), own])];
  const fitted = { ...wanted, machine: own, isOfPage: true };
  if (!swarm.init || (names.length === 1 && listed.size === 0)) {
    if (/^swarm-\d+$/.test(own)) return wanted;
    // Name the free machines after the tutorial's `docker node ls` output, workers first. Each join at a prompt without
    // a hostname uses the next of them.
    const joining = isAnonymous && !page.includes('dind') ? [...listed].filter(([name]) => name !== own) : [];
    joining.sort(([, a], [, b]) => a.length - b.length);
    const nodes = Array.from({ length: Math.max(swarm.nodes, joining.length + 1) }, (_, at) => {
      const name = `swarm-${at + 1}` === wanted.machine ? own : joining.shift()?.[0];
      return name === undefined ? {} : { name };
    });
    return { ...fitted, swarm: { ...swarm, nodes }, note: wanted.note?.replace(wanted.machine, own) };
  }
  const those = (place: string) => names.filter((name) => placeOf(name, steps, listed.get(name)) === place);
  const leads = (name: string) => Number(listed.get(name) === 'Leader');
  const managers = those('manager').sort((a, b) => leads(b) - leads(a));
  const free = Array.from({ length: names.length + 3 }, (_, at) => `swarm-${at + 1}`).filter(
    (name) => !names.includes(name),
  );
  if (managers.length === 0) managers.push(free.shift()!);
  const members = [...managers, ...those('worker')];
  const others = those('none');
  const outside = others.filter((name) => !onlyServes(name, steps));
  // Keep the default number of nodes, because a tutorial without a node list may have more workers than it shows.
  while (listed.size === 0 && members.length + outside.length < swarm.nodes) members.push(free.shift()!);
  const server = fileServerOf(steps);
  const nodes = [...members, ...others].map((name) => (name === server?.name ? server : { name }));
  const init = others.length === 0 || members.length;
  const note = `The swarm has the nodes of this page: ${members.join(', ')}`;
  // Machines get the short names from the prompts, and their nodes get the full names from the node list.
  const whole = [...page.matchAll(nodeRow)].map(([, name]) => name!);
  const longer = whole.filter((name) => !members.includes(name) && members.includes(name.replace(domainSuffix, '')));
  const sought = [...(wanted.sought ?? []), ...longer];
  return { ...fitted, swarm: { ...swarm, nodes, managers: managers.length, init }, note, sought };
}

/** Returns the expected machines with this address assigned to the shell's machine. */
export function withOwnAddress<Fitted extends Expected>(address: string | undefined, wanted: Fitted): Fitted {
  const { nodes, init } = wanted.swarm;
  if (!address || init || !wanted.isOpen) return wanted;
  const [own, ...others] = typeof nodes === 'number' ? Array.from({ length: nodes }, () => ({})) : (nodes ?? []);
  const isUsual = !/^192\.168\.99\./.test(address) && !(own && 'address' in own);
  return isUsual ? { ...wanted, swarm: { ...wanted.swarm, nodes: [{ ...own, address }, ...others] } } : wanted;
}
