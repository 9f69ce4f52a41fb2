import type { LabNode, LabPlane } from '../../../api';
import { iptablesRulesFile, vxlanPort } from '../../../api';
import { cidrsOverlap } from '../../../simulation/network/ipam';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { readAll } from '../../../simulation/unix/input';
import type { Run } from '../../../simulation/unix/run-command';
import { hasAddress, hasHostname } from '../../../terminal/shell/engines';
import { diskOf } from '../../../terminal/shell/login-disks';
import { waitFor } from '../../../terminal/shell/wait-for';
import type { Cut } from '../../shell-tools/own-machine';
import { labOf, ownMachine, setCuts } from '../../shell-tools/own-machine';
import { ufwChain } from './ufw/chains';

/** A machine's `filter` table, without Docker's own rules. */
interface Filter {
  readonly chains: Record<string, string[]>;
  readonly policies: Record<string, string>;
}

export const filterTableOf = ({ fs }: Pick<Process, 'fs'>): Filter =>
  JSON.parse(fs.read(iptablesRulesFile) ?? '{"chains":{"INPUT":[],"OUTPUT":[]},"policies":{}}');

/** Returns ufw's rules as a filter table, after the user's own ACCEPT rules. */
function ufwFilterOf(machine: Pick<Process, 'fs'>): Filter {
  const chainOf = (name: 'INPUT' | 'OUTPUT') => [
    ...(filterTableOf(machine).chains[name] ?? []).filter((rule) => rule.includes('-j ACCEPT')),
    ...ufwChain(machine, name),
  ];
  return { chains: { INPUT: chainOf('INPUT'), OUTPUT: chainOf('OUTPUT') }, policies: {} };
}

/** The maximum size in bytes of a packet that opens a connection or carries a ping. */
const smallPacket = 200;

/** The chains for container traffic. User rules in them are stored but have no effect. */
const forwarding = /^(?:FORWARD|DOCKER-USER)$/;

interface Packet {
  readonly protocol: string;
  readonly from: LabNode;
  readonly to: LabNode;
  readonly sport: number;
  readonly dport: number;
  /** True if the packet belongs to an established connection. */
  readonly isEstablished?: boolean;
  readonly length?: number;
}

/**
 * Returns true if a packet meets one condition of a rule, or undefined if the simulation can't evaluate the condition.
 */
function meets(option: string, value: string, packet: Packet, machines: readonly LabNode[]): boolean | undefined {
  const some = (fits: (one: string) => boolean) => value.split(',').some(fits);
  const isAt = (node: LabNode) =>
    some((one) =>
      one.includes('/') ? cidrsOverlap(one, `${node.Address}/32`) : hasAddress(node, one) || hasHostname(node, one),
    );
  const isInRange = (number: number) =>
    some((range) => Number(range.split(':')[0]) <= number && number <= Number(range.split(':').at(-1) || 65_535));
  // A condition on an address that no simulated machine has can't be evaluated: the script may mean one of its author's
  // real nodes.
  if (option === '-s' || option === '-d')
    return machines.some(isAt) ? isAt(option === '-s' ? packet.from : packet.to) : undefined;
  if (option === '-p') return ['all', packet.protocol].includes(value.toLowerCase().replace(/^50$/, 'esp'));
  if (/^--[ds]ports?$/.test(option)) return isInRange(option[2] === 'd' ? packet.dport : packet.sport);
  if (option === '--length') return isInRange(packet.length ?? smallPacket);
  if (/^--(?:ct)?state$/.test(option))
    return some((one) => one.toUpperCase() === (packet.isEstablished ? 'ESTABLISHED' : 'NEW'));
  if (option === '-i' || option === '-o')
    return !/^(?:lo$|docker|br-|veth)/.test(value) && (/^e(?:th|n)/.test(value) || undefined);
  return /^(?:-m|-j|--comment|--reject-with)$/.test(option) || undefined;
}

/**
 * Returns a chain's verdict for a packet, such as ACCEPT or DROP. Conditions that can't be evaluated let the packet
 * pass.
 */
function targetOf(filter: Filter, chain: string, packet: Packet, machines: readonly LabNode[]): string | undefined {
  for (const rule of filter.chains[chain] ?? []) {
    const [, target = ''] = /-j (\S+)/.exec(rule) ?? [];
    const fits = [...rule.matchAll(/(?:^| )(! )?(--?[a-z][\w-]*)(?: ([^-!\s]\S*))?/g)].every(
      ([, not, option, value]) => {
        const met = meets(option!, value ?? '', packet, machines);
        return met === undefined ? /^(?:ACCEPT|RETURN)$/.test(target) : met === !not;
      },
    );
    if (!fits) continue;
    if (target === 'RETURN') break;
    // No chain is entered twice, so rules can't loop.
    const others = { ...filter, chains: { ...filter.chains, [chain]: [] }, policies: {} };
    const found = /^(?:ACCEPT|DROP|REJECT)$/.test(target) ? target : targetOf(others, target, packet, machines);
    if (found) return found;
  }
  return filter.policies[chain];
}

/** Returns DROP or REJECT if either machine's rules block a connection to a swarm port, or undefined if it passes. */
export function* blockingVerdict(
  process: Process,
  from: LabNode,
  to: LabNode,
  dport: number,
  machines: readonly LabNode[],
): Run<string | undefined> {
  if (from === to || ![2_377, 7_946].includes(dport)) return undefined;
  const packet = { protocol: 'tcp', from, to, sport: 49_152, dport };
  const far = { fs: (yield* diskOf(process, to.Hostname)).files };
  const targets = [filterTableOf, ufwFilterOf].flatMap((rulesOf) => [
    targetOf(rulesOf(process), 'OUTPUT', packet, machines),
    targetOf(rulesOf(far), 'INPUT', packet, machines),
  ]);
  return targets.find((target) => target === 'DROP' || target === 'REJECT');
}

/** Returns the network cuts that a machine's firewall rules cause between it and the other machines. */
function cutsOf(filter: Filter, own: LabNode, machines: readonly LabNode[]): Cut[] {
  const others = machines.filter(({ Hostname }) => Hostname !== own.Hostname);
  const any = 49_152;
  const port = own.dataPathPort ?? vxlanPort;
  const drops = (protocol: string, from: LabNode, to: LabNode, more: Partial<Packet>): boolean => {
    const packet = { protocol, from, to, sport: any, dport: any, ...more };
    return /DROP|REJECT/.test(targetOf(filter, to === own ? 'INPUT' : 'OUTPUT', packet, machines) ?? '');
  };
  const fails = (from: LabNode, to: LabNode, dport: number, isEstablished = false) =>
    drops('tcp', from, to, { dport, isEstablished }) || drops('tcp', to, from, { sport: dport, isEstablished: true });
  const planes: Record<LabPlane | 'cable', (from: LabNode, to: LabNode) => boolean> = {
    // A node's session with its manager is already open, so it counts as established.
    control: (from, to) => to.isManager === true && fails(from, to, 2_377, true),
    gossip: (from, to) => fails(from, to, 7_946) && drops('udp', from, to, { sport: 7_946, dport: 7_946 }),
    // A VXLAN reply comes from another port, so no packet counts as established.
    data: (from, to) => drops('udp', from, to, { dport: port }),
    esp: (from, to) => drops('esp', from, to, { sport: 0, dport: 0 }),
    cable: (from, to) => ['icmp', 'tcp', 'udp'].every((protocol) => drops(protocol, from, to, { isEstablished: true })),
  };
  const scopeOf = (cut: readonly LabNode[]) =>
    others.every((one) => cut.includes(one) || (own.ID && !one.ID))
      ? {}
      : { from: cut.map(({ Hostname }) => Hostname) };
  const parted = (plane: keyof typeof planes) =>
    others.filter((one) => planes[plane](own, one) || planes[plane](one, own));
  // A machine is cut off completely only if the swarm's ports are blocked too.
  const whole = parted('cable').filter((one) => parted('gossip').includes(one) && parted('data').includes(one));
  const cuts = ([undefined, 'control', 'gossip', 'data', 'esp'] as const).flatMap((plane) => {
    const cut = plane ? parted(plane) : whole;
    if (cut.length === (plane ? whole.length : 0)) return [];
    return [{ ...(plane && { plane }), ...(plane === 'data' && { port }), ...scopeOf(cut) }];
  });
  // The verdict can change only at packet lengths that a rule names, so only those are tested.
  const lengths = [
    ...Object.values(filter.chains)
      .join(' ')
      .matchAll(/--length (\d*):?(\d*)/g),
  ]
    .flatMap(([, low, high]) => [Number(low), Number(high) + 1])
    .filter((length) => length > smallPacket && length < 65_536)
    .sort((a, b) => a - b);
  const open = lengths.length > 0 ? others.filter((one) => !planes.data(own, one) && !planes.data(one, own)) : [];
  const limits = (['in', 'out'] as const).flatMap((way) => {
    const limited = (length: number) =>
      open.filter((one) => drops('udp', way === 'in' ? one : own, way === 'in' ? own : one, { dport: port, length }));
    const first = lengths.find((length) => limited(length).length > 0);
    return first === undefined ? [] : [{ largest: first - 1, way, ...scopeOf(limited(first)) }];
  });
  return [...cuts, ...limits];
}

const short: Readonly<Record<string, string>> = {
  ...{ '--append': '-A', '--insert': '-I', '--delete': '-D', '--check': '-C', '--flush': '-F', '--policy': '-P' },
  ...{ '--new-chain': '-N', '--table': '-t', '--jump': '-j', '--protocol': '-p', '--match': '-m' },
  ...{ '--source': '-s', '--src': '-s', '--destination': '-d', '--dst': '-d', '--in-interface': '-i' },
  ...{ '--out-interface': '-o', '--destination-port': '--dport', '--source-port': '--sport' },
};

/** Imitates `iptables -A`, `-I`, `-D`, `-C`, `-F`, `-P` and `-N`. Rules that drop swarm traffic cut the machine off. */
export function* changeFilter(process: Process): Run {
  const line = process.argv
    .map((word) => short[word] ?? word)
    .join(' ')
    .replace(/ (?:-t filter|-w(?: \d+)?|--wait)(?= |$)/g, '');
  const [, before = '', verb, chain = '', place, after = ''] =
    /^\S+(.*?) -([ACDFINP])(?: ([^-\s]\S*))?(?: (\d+))?( .*)?$/.exec(line) ?? [];
  const own = verb && !line.includes(' -t ') ? yield* ownMachine(process) : undefined;
  if (!own) return 0;
  const filter = filterTableOf(process);
  const { chains, policies } = filter;
  const rule = `${before}${after}`.trim();
  if (verb === 'N' || forwarding.test(chain)) chains[chain] ??= [];
  const rules = Object.hasOwn(chains, chain) ? chains[chain] : undefined;
  if (verb === 'F') for (const name of Object.keys(chains)) if (name === (chain || name)) chains[name] = [];
  if ((!rules || forwarding.test(chain)) && /^[AI]$/.test(verb!) && /-j (?:DROP|REJECT)/.test(rule))
    process.stderr(
      `# iptables: the simulation heeds the chains INPUT and OUTPUT alone: this rule of ${chain} drops nothing\n`,
    );
  if (/^[AI]$/.test(verb!) && chain === 'INPUT') yield* openPorts(process, [rule]);
  if (verb === 'P') policies[chain] = rule;
  if (verb === 'A') rules?.push(rule);
  if (verb === 'I') rules?.splice(Number(place ?? 1) - 1, 0, rule);
  if (rules && (verb === 'D' || verb === 'C')) {
    const at = place ? Number(place) - 1 : rules.indexOf(rule);
    if (rules[at] === undefined) {
      process.stderr('iptables: Bad rule (does a matching rule exist in that chain?).\n');
      return 1;
    }
    if (verb === 'D') rules.splice(at, 1);
  }
  return yield* setFilter(process, filter);
}

/**
 * Imitates `iptables-restore [-n] [FILE]`, which sets all rules of the `filter` table at once. The engine's rules stay.
 */
export function* restoreFilter(process: Process): Run {
  const { argv, cwd, fs } = process;
  const file = argv.slice(1).find((word) => !/^-|^\d+$/.test(word));
  const text = file === undefined ? yield* readAll(process) : fs.read(normalizePath(file, cwd));
  if (text === undefined) throw new Error(`Can't open ${file}: No such file or directory`);
  const [table] = /^\s*\*filter\b.*?^\s*COMMIT/ms.exec(text) ?? [];
  const own = yield* ownMachine(process);
  if (!table || !own || argv.some((word) => /^(?:-t|--test)$/.test(word))) return 0;
  const filter = filterTableOf(process);
  const { chains, policies } = filter;
  if (!argv.some((word) => /^(?:-n|--noflush)$/.test(word))) for (const name of Object.keys(chains)) chains[name] = [];
  for (const line of table.split('\n').filter((one) => !/^\S* ?DOCKER(?!-USER)|-j DOCKER/.test(one))) {
    const words = line
      .trim()
      .replace(/^\[\d+:\d+\] /, '')
      .replace(/^:(\S+ \S+).*/, '-P $1')
      .split(/\s+/);
    const [verb = '', chain = '', ...rest] = words.map((word) => short[word] ?? word);
    if (!/^-[AFINP]$/.test(verb) || !/^[A-Za-z][\w-]*$/.test(chain)) continue;
    if (verb === '-F' || !Object.hasOwn(chains, chain)) chains[chain] = [];
    const place = verb === '-I' && /^\d+$/.test(rest[0] ?? '') ? Number(rest.shift()) : 1;
    if (verb === '-P' && rest[0] !== '-') policies[chain] = rest.join(' ');
    if (verb === '-A') chains[chain]!.push(rest.join(' '));
    if (verb === '-I') chains[chain]!.splice(place - 1, 0, rest.join(' '));
  }
  return yield* setFilter(process, filter);
}

function* setFilter(process: Process, filter: Filter): Run {
  process.fs.write(iptablesRulesFile, JSON.stringify(filter));
  yield* applyFilter(process);
  return 0;
}

/** Applies the iptables and ufw rules to the swarm's traffic. Only ufw's rules survive a reboot. */
export function* applyFilter(process: Process): Run<void> {
  const own = yield* ownMachine(process);
  if (!own) return;
  const machines = yield* waitFor(labOf(process).nodes());
  yield* setCuts(process, 'iptables', cutsOf(filterTableOf(process), own, machines));
  yield* setCuts(
    process,
    'ufw',
    cutsOf(ufwFilterOf(process), own, machines).map((cut) => ({ ...cut, lasts: true })),
  );
}

/** Removes the faults that block a port of this machine, if the new rules allow that port. */
export function* openPorts(process: Process, rules: readonly string[]): Run<void> {
  const own = yield* ownMachine(process);
  if (!own) return;
  const lab = labOf(process);
  const filter = { chains: { INPUT: ['--ctstate ESTABLISHED -j ACCEPT', ...rules] }, policies: { INPUT: 'DROP' } };
  const closed = cutsOf(filter, own, yield* waitFor(lab.nodes())).map(({ plane }) => plane);
  const open = (['data', 'gossip', 'esp'] as const).filter((plane) => !closed.includes(plane));
  for (const fault of yield* waitFor(lab.faults()))
    if (fault.kind === 'cut' && !fault.by && fault.node === own.Hostname && open.some((plane) => plane === fault.plane))
      yield* waitFor(lab.removeFault(fault.id));
}
