/** Turns a DNS reply into a summary sentence, the owners of its addresses, and the cause of a failure. */
import type { DnsReply, LabDnsResponse, Service } from '../../../api';
import { t } from '../../model/l10n';
import { byName } from '../../model/rows/rows';
import type { Asker, Cause, Explanation, Question, Target } from '../protocol';
import { missingGossipCause, noRunningTaskCause, troubleCauses, unknownNameCause, unusedNameCause } from './causes';
import { questionName } from './dig';
import type { Directory } from './directory';
import { isNeighbourAddress } from './directory';
import { dnsOutcome } from './distribution';
import { describeLack, findLack } from './lacking-tasks';
import { shortName } from './names';
import { markOldVip, oldVipCause } from './old-vip';
import { describeSource, isFromHostsFile, staleAddressCause } from './program-answer';
import { isAddress } from './query-input';

export type Reply = Pick<DnsReply, 'silent' | 'rcode' | 'answers'> & Partial<Pick<DnsReply, 'flags' | 'server'>>;

/** The container that sends a DNS query, and the cluster data that explains the reply. */
export interface QueryContext {
  readonly asker: Asker;
  readonly directory: Directory;
  /**
   * True if the answers come from a simulated copy of a real swarm, which lacks external DNS servers and standalone
   * containers.
   */
  readonly isExpected: boolean;
  /** Resolves another name from the same container, and returns the records' data. */
  readonly lookUp: (name: string, type: string) => Promise<readonly string[]>;
}

export async function explainDnsReply(
  question: Pick<Question, 'name' | 'type'>,
  { reply, troubles, recordsOverUdp }: { readonly reply: Reply } & Pick<LabDnsResponse, 'troubles' | 'recordsOverUdp'>,
  view: QueryContext,
): Promise<Explanation> {
  const { name, type } = question;
  const isReverse = type === 'PTR' && isAddress(name);
  const inHosts = isReverse && view.directory.era === '1.9' ? await findInHostsFile(name, view) : undefined;
  if (inHosts) return { ...inHosts, isGood: true, name, from: describePlace(view.asker) };

  const data = reply.silent ? [] : reply.answers.map((record) => record.data);
  const known = troubleCauses(troubles);
  const isExplained = known.some(({ isNote }) => !isNote);
  const part = isReverse
    ? await reverse(name, data, view)
    : data.length === 0
      ? await failure(question, dnsOutcome(reply), view, isExplained)
      : await success(question, reply, view);
  const lacks = part.lack ? [describeLack(part.lack, view.asker, isExplained)] : [];
  const gone = part.targets.flatMap((target) => target.behind ?? target).find(({ kind }) => kind === 'gone');
  const stale = gone && type !== 'PTR' && !isExplained ? [staleAddressCause(gone, reply, view.directory)] : [];
  const causes = [...lacks, ...known, ...stale, ...part.causes, ...describeTruncation(reply, recordsOverUdp)];
  const isGood = data.length > 0 && !gone && causes.every(({ isNote }) => isNote);

  // A long list pushes the notes out of view.
  const sentence =
    recordsOverUdp === undefined ? part.sentence : t('{0} UDP cut the answer off, so it came over TCP.', part.sentence);
  return { ...part, sentence, causes, isGood, name, from: describePlace(view.asker) };
}

const describePlace = ({ name, node }: Asker): string => `${shortName(name)} · ${node}`;

/** Docker 1.9 has no DNS server, but a program also finds the name of an address in its hosts file. */
async function findInHostsFile(address: string, { asker, directory, lookUp }: QueryContext): Promise<Part | undefined> {
  const container = directory.containerAt(address, asker);
  if (!container || !(await lookUp(container.name, 'A')).includes(address)) return undefined;

  const target: Target = { address, kind: 'container', owner: container.name, node: container.node };
  const belongs = t('The address {0} belongs to {1}.', address, ownerText(target));
  const source = t('The name comes from /etc/hosts, because Docker 1.9 has no DNS server for containers.');
  return { sentence: `${belongs} ${source}`, targets: [target], causes: [] };
}

function describeTruncation({ flags }: Reply, recordsOverUdp: number | undefined): Cause[] {
  if (recordsOverUdp === undefined) return [];

  const retry = {
    text: t('A client that doesn’t ask again over TCP sees only {0} of the records.', recordsOverUdp),
    advice: t('Examples are drill without -t, BusyBox’s nslookup, and the programs of Alpine before 3.18.'),
    isNote: true,
  };
  const limit = { text: t('Even the answer over TCP is cut off, so the name has more records.'), isNote: true };
  return flags?.tc ? [retry, limit] : [retry];
}

type Part = Pick<Explanation, 'sentence' | 'targets' | 'causes' | 'lack'>;

/** Finds the owners of addresses. A reverse lookup names those that the lists lack. */
export async function findAddressOwners(
  addresses: readonly string[],
  { asker, directory, lookUp }: QueryContext,
): Promise<Target[]> {
  const owners = directory.owners(addresses, asker.networks);
  const targets = addresses.map(async (address): Promise<Target> => {
    const container = directory.containerAt(address, asker);
    if (container) return { address, kind: 'container', owner: container.name, node: container.node };

    const listed = owners.get(address);
    if (listed && listed.target.kind !== 'gone' && asker.networks.includes(listed.network)) return listed.target;
    const [pointer = ''] = await lookUp(questionName(address, 'PTR'), 'PTR');
    const network = asker.networks.find((candidate) => pointer.endsWith(`.${candidate}.`));
    if (network === undefined) return listed?.target ?? { address, kind: 'unknown', owner: directory.placeOf(address) };
    const name = pointer.slice(0, -network.length - 2);
    const node = directory.askers.find((candidate) => candidate.name === name && !candidate.addresses)?.node;
    if (node === undefined) return listed?.target ?? { address, kind: 'gone', owner: t('{0}, gone', shortName(name)) };
    return { address, kind: 'task', owner: shortName(name), node };
  });
  return (await Promise.all(targets)).sort((a, b) => byName(a.owner, b.owner) || byName(a.address, b.address));
}

async function success(
  { name, type }: Pick<Question, 'name' | 'type'>,
  reply: Reply,
  view: QueryContext,
): Promise<Part> {
  const { asker, directory } = view;
  const data = reply.answers.map((record) => record.data);
  const mayBeVip = directory.era === '1.12' && !isFromHostsFile(reply);
  const targets: Target[] = [];
  const causes: Cause[] = [];
  const unserved: Service[] = [];
  for (const found of await findAddressOwners(data.filter(isAddress), view)) {
    const target = mayBeVip ? markOldVip(found, name, view) : markGone(found, name, asker);
    if (target.kind === 'old-vip') causes.push(oldVipCause(target, name, view));

    const owner = target.kind === 'vip' && directory.owners([target.address], asker.networks).get(target.address);
    if (!owner) {
      targets.push(target);
      continue;
    }
    // The querying node balances over the tasks that it knows from gossip, which may differ from the managers' list.
    const addresses = view.isExpected
      ? directory.runningOn(owner).map(({ address }) => address)
      : await view.lookUp(`tasks.${target.owner}.${owner.network}`, 'A');
    const behind = await findAddressOwners(addresses, view);
    targets.push({ ...target, network: owner.network, behind });
    if (behind.length === 0) unserved.push(owner.service);
  }
  const lack = type === 'A' && mayBeVip && !reply.flags?.tc ? findLack(name, targets, asker, directory) : undefined;
  for (const service of unserved.filter(({ Spec }) => Spec.Name !== lack?.service))
    causes.push(noRunningTaskCause(service, directory) ?? missingGossipCause(service, asker));

  const sentence =
    targets.length > 0 ? sentenceOf(name, targets, lack) : t('{0} has the {1} record {2}', name, type, data.join(', '));
  const service = directory.network(name)?.Name === name && directory.serviceNamed(name, asker);
  const meaning = service && t('This is the service {0}, and not the network of the same name.', service.Spec.Name);
  const sentences = [sentence, meaning, describeSource(name, reply, directory)].filter(Boolean);
  return { sentence: sentences.join(' '), targets, causes, ...(lack && { lack }) };
}

/** Marks an address that has no owner, although it lies in one of the container's own subnets. */
function markGone(target: Target, name: string, asker: Asker): Target {
  const isGone = target.kind === 'unknown' && isNeighbourAddress(target.address, asker);
  return isGone ? { address: target.address, kind: 'gone', owner: t('{0}, gone', name) } : target;
}

const ownerText = ({ owner, node }: Target): string => (node === undefined ? owner : t('{0} on {1}', owner, node));

function sentenceOf(name: string, targets: readonly Target[], lack: Part['lack']): string {
  const { address, owner, behind } = targets[0]!;
  if (lack && behind && targets.length === 1) {
    const { known, all } = lack;
    return t(
      '{0} resolves to {1}, the virtual IP of {2}, which forwards to {3} of {4} tasks.',
      name,
      address,
      owner,
      known,
      all,
    );
  }
  if (lack && targets.length === lack.known)
    return t('{0} resolves directly to the addresses of {1} of {2} tasks.', name, lack.known, lack.all);

  if (targets.length > 1) {
    if (targets.filter(({ kind }) => kind === 'old-vip').length === 1)
      return t('{0} resolves to {1} addresses, one of which is an old virtual IP.', name, targets.length);

    return targets.every(({ kind }) => kind === 'task')
      ? t('{0} resolves directly to the addresses of {1} tasks, and the client picks one.', name, targets.length)
      : t('{0} resolves to {1} addresses, and the client picks one.', name, targets.length);
  }
  if (!behind) return t('{0} resolves to {1} ({2}).', name, address, ownerText(targets[0]!));
  return behind.length === 1
    ? t('{0} resolves to {1}, the virtual IP of {2}, which forwards to 1 task.', name, address, owner)
    : t(
        '{0} resolves to {1}, the virtual IP of {2}, which forwards to {3} tasks.',
        name,
        address,
        owner,
        behind.length,
      );
}

async function reverse(address: string, names: readonly string[], view: QueryContext): Promise<Part> {
  const { asker, directory } = view;
  const target = (await findAddressOwners([address], view))[0]!;
  const targets = target.kind === 'unknown' ? [] : [target];
  const belongs = t(
    'The address {0} belongs to {1}.',
    address,
    targets.length > 0 ? ownerText(target) : names.join(', '),
  );
  if (names.length > 0) return { sentence: belongs, targets, causes: [] };
  const network = directory.owners([address], asker.networks).get(address)?.network;
  if (target.kind === 'vip') {
    const causes = [{ text: t('Virtual IPs have no reverse record, so the DNS gives no name.'), isNote: true }];
    return { sentence: t('{0} is the virtual IP of {1}.', address, target.owner), targets, causes };
  }
  let text =
    network && !asker.networks.includes(network)
      ? t('The address is on the network {0}, and {1} isn’t on that network.', network, shortName(asker.name))
      : t('Reverse lookups find only healthy containers on the networks of {0}.', shortName(asker.name));
  if (directory.era === '1.9') text = t('Docker 1.9 has no DNS server for containers.');
  return { sentence: t('The DNS has no name for {0} ({1}).', address, ownerText(target)), targets, causes: [{ text }] };
}

/** Returns true if a name has an A record, so that only the type of the query is wrong. */
async function hasAddress(name: string, { asker, directory, isExpected, lookUp }: QueryContext): Promise<boolean> {
  if (isExpected) return directory.serviceNamed(name.replace(/^tasks\./i, ''), asker) !== undefined;
  return (await lookUp(name, 'A')).length > 0;
}

async function failure(
  { name, type }: Pick<Question, 'name' | 'type'>,
  outcome: string,
  view: QueryContext,
  isExplained: boolean,
): Promise<Part> {
  const { asker, directory, isExpected } = view;
  const from = shortName(asker.name);
  const lacksOnlyType = type !== 'A' && (await hasAddress(name, view));
  if (isExpected && outcome === 'NXDOMAIN') {
    const cause = !lacksOnlyType && !isExplained && unknownNameCause(name, asker, directory);
    const unchecked = {
      text: t('Not checked: DNS servers outside the swarm, and standalone containers.'),
      isNote: true,
    };
    const sentence = t('{0} finds no DNS record of type {2} for {1}.', from, name, type);
    return { sentence, targets: [], causes: cause ? [cause, unchecked] : [unchecked] };
  }
  if (lacksOnlyType) {
    const cause: Cause = {
      text: t('Services have A records. AAAA needs a network with IPv6, and the swarm has no SRV, TXT or MX records.'),
      fixes: [{ kind: 'ask', label: t('Look Up the A Record'), change: { type: 'A' } }],
    };
    return {
      sentence: t('{0} gets no {1} record for {2} ({3}).', from, type, name, outcome),
      targets: [],
      causes: [cause],
    };
  }
  const sentence = t('{0} doesn’t resolve from {1} ({2}).', name, from, outcome);
  if (isExplained) return { sentence, targets: [], causes: [] };
  const cause = unknownNameCause(name, asker, directory) ?? unusedNameCause(outcome, asker, directory);
  return { sentence, targets: [], causes: [cause] };
}
