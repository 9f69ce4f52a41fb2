import { stripPrefixLength } from '../../../simulation/network/address';
import { cidrsOverlap } from '../../../simulation/network/ipam';
import type { Program } from '../../../simulation/unix';
import { readOptions } from '../../../simulation/unix/options';
import type { Balancer, Kernel, Namespace } from '../../../simulation/unix/outside';
import { subnetOf } from '../../../simulation/unix/programs/network/interfaces';
import { resolverPort } from '../../../simulation/unix/programs/network/listeners';
import { portNames } from '../../../simulation/unix/programs/network/port-names';
import { derive, finish } from '../../../simulation/unix/run-command';
import { enteredNamespace } from '../../shell-tools/namespaces';
import { changeFilter, filterTableOf } from './packet-filter';

/** An iptables table: each chain with its rules, as `iptables -S` prints them. */
type Table = Readonly<Record<string, readonly string[]>>;

const noMarks: Table = { PREROUTING: [], INPUT: [], FORWARD: [], OUTPUT: [], POSTROUTING: [] };

const toPort = (protocol: string, port: number): string => `-p ${protocol} -m ${protocol} --dport ${port}`;
const subnet = (address: string): string => `${subnetOf(address).network}/${subnetOf(address).bits}`;

const meshOf = ({ namespaces }: Kernel) => namespaces.find((one): one is Balancer => one.name === 'ingress_sbox');

const bridgeTo = ({ bridges }: Kernel, address: string) =>
  bridges.find((one) => cidrsOverlap(one.address, `${address}/32`))?.name;

/** Builds the machine's `nat` table, which sends published ports to containers or to the ingress sandbox. */
function ofMachine(kernel: Kernel): Table {
  const { bridges, forwards } = kernel;
  const { links = [], services = [] } = meshOf(kernel) ?? {};
  const mesh = services
    .flatMap(({ ports }) => ports)
    .map(
      ({ protocol, port }) =>
        `${toPort(protocol, port)} -j DNAT --to-destination ${stripPrefixLength(links[1]?.address ?? '')}:${port}`,
    );
  const withMesh = (rule: string) => (mesh.length > 0 ? [rule] : []);
  const local = '-m addrtype --dst-type LOCAL -j DOCKER';
  const newest = [...bridges].reverse();
  const direct = forwards.map(({ address, protocol, port, to, targetPort }) => {
    const bridge = bridgeTo(kernel, to);
    const only = address === '0.0.0.0' ? '' : `-d ${address}/32 `;
    return `${only}! -i ${bridge} ${toPort(protocol, port)} -j DNAT --to-destination ${to}:${targetPort}`;
  });
  return {
    PREROUTING: [...withMesh(`${local}-INGRESS`), local],
    INPUT: [],
    OUTPUT: [...withMesh(`${local}-INGRESS`), `! -d 127.0.0.0/8 ${local}`],
    POSTROUTING: [
      ...withMesh('-o docker_gwbridge -m addrtype --src-type LOCAL -j MASQUERADE'),
      ...newest.map(({ name, address }) => `-s ${subnet(address)} ! -o ${name} -j MASQUERADE`),
    ],
    DOCKER: [...newest.map(({ name }) => `-i ${name} -j RETURN`), ...direct],
    ...(mesh.length > 0 && { 'DOCKER-INGRESS': [...mesh.reverse(), '-j RETURN'] }),
  };
}

/**
 * Builds the machine's `filter` table: the user's rules plus the engine's, which admit packets only to published ports.
 */
function withEngines({ FORWARD = [], ...own }: Table, kernel: Kernel): Table {
  const names = kernel.bridges.map(({ name }) => name);
  const replies = '-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT';
  const mesh = (meshOf(kernel)?.services ?? []).flatMap(({ ports }) => ports).reverse();
  const withMesh = mesh.length > 0 ? ['DOCKER-INGRESS'] : [];
  const isolated = names.map((name) => `-i ${name} ! -o ${name} -j DOCKER-ISOLATION-STAGE-2`);
  return {
    INPUT: [],
    FORWARD: ['-j DOCKER-USER', '-j DOCKER-FORWARD', ...FORWARD],
    OUTPUT: [],
    DOCKER: [
      ...kernel.forwards.map(({ protocol, to, targetPort }) => {
        const bridge = bridgeTo(kernel, to);
        return `-d ${to}/32 ! -i ${bridge} -o ${bridge} ${toPort(protocol, targetPort)} -j ACCEPT`;
      }),
      ...names.map((name) => `! -i ${name} -o ${name} -j DROP`),
    ],
    'DOCKER-BRIDGE': names.map((name) => `-o ${name} -j DOCKER`),
    'DOCKER-CT': names.map((name) => `-o ${name} ${replies}`),
    'DOCKER-FORWARD': [
      ...[...withMesh, 'DOCKER-CT', 'DOCKER-ISOLATION-STAGE-1', 'DOCKER-BRIDGE'].map((chain) => `-j ${chain}`),
      ...names.flatMap((name) =>
        name === 'docker_gwbridge'
          ? [`-i ${name} -o ${name} -j DROP`, `-i ${name} ! -o ${name} -j ACCEPT`]
          : `-i ${name} -j ACCEPT`,
      ),
    ],
    ...(mesh.length > 0 && {
      'DOCKER-INGRESS': [
        ...mesh.flatMap(({ protocol, port }) => [
          `${toPort(protocol, port)} -j ACCEPT`,
          `-p ${protocol} -m ${protocol} --sport ${port} ${replies}`,
        ]),
        '-j RETURN',
      ],
    }),
    'DOCKER-ISOLATION-STAGE-1': isolated,
    'DOCKER-ISOLATION-STAGE-2': names.map((name) => `-o ${name} -j DROP`).reverse(),
    'DOCKER-USER': [],
    ...own,
  };
}

/**
 * Builds a load balancer's `mangle` table, which marks packets to a service's port or virtual IP with its virtual
 * server's mark.
 */
function ofBalancer({ services }: Balancer): Table {
  const marked = (mark: number) => `-j MARK --set-xmark 0x${mark.toString(16)}/0xffffffff`;
  return {
    ...noMarks,
    PREROUTING: services.flatMap(({ ports, mark }) =>
      ports.map(({ protocol, port }) => `${toPort(protocol, port)} ${marked(mark)}`),
    ),
    INPUT: services.map(({ virtualIP, mark }) => `-d ${virtualIP}/32 ${marked(mark)}`),
  };
}

const resolver = '127.0.0.11';

/**
 * Builds a namespace's `nat` table, which sends port 53 to the engine's resolver and a published port to the task's
 * target port.
 */
function inNamespace(namespace: Namespace, kernel: Kernel): Table {
  const empty = { PREROUTING: [], INPUT: [], OUTPUT: [], POSTROUTING: [] };
  if (namespace.kind === 'overlay' || (namespace.kind === 'container' && !namespace.hasResolver)) return empty;
  const { hostname = namespace.name, meshAddress = '' } = namespace.kind === 'container' ? namespace : {};
  const own = (['tcp', 'udp'] as const).map((protocol) => ({ protocol, port: resolverPort({ hostname }, protocol) }));
  const { ports = [] } = meshOf(kernel)?.services.find(({ tasks }) => tasks.includes(meshAddress)) ?? {};
  const balanced = namespace.kind === 'balancer' ? namespace.links.slice(0, 1) : [];
  return {
    ...empty,
    PREROUTING: ports.map(
      ({ protocol, port, targetPort }) =>
        `-d ${meshAddress}/32 ${toPort(protocol, port)} -j REDIRECT --to-ports ${targetPort}`,
    ),
    OUTPUT: [`-d ${resolver}/32 -j DOCKER_OUTPUT`],
    POSTROUTING: [
      `-d ${resolver}/32 -j DOCKER_POSTROUTING`,
      ...balanced.map(
        ({ address }) => `-d ${subnet(address)} -m ipvs --ipvs -j SNAT --to-source ${stripPrefixLength(address)}`,
      ),
    ],
    DOCKER_OUTPUT: own.map(
      ({ protocol, port }) => `-d ${resolver}/32 ${toPort(protocol, 53)} -j DNAT --to-destination ${resolver}:${port}`,
    ),
    DOCKER_POSTROUTING: own.map(
      ({ protocol, port }) => `-s ${resolver}/32 -p ${protocol} -m ${protocol} --sport ${port} -j SNAT --to-source :53`,
    ),
  };
}

/** Formats a rule as a row of `iptables -L`. The packet counters are always 0. */
function row(rule: string, isNumeric: boolean, isVerbose: boolean): string {
  const part = (option: string, usual = '') => {
    const [, not = '', value = usual] = new RegExp(`(?:^| )(?:(!) )?${option} (\\S+)`).exec(rule) ?? [];
    return not + value.replace(/\/(?:32|0xffffffff)$/, '');
  };
  const port = (option: string) => (!isNumeric && portNames[Number(part(option))]) || part(option);
  const column = (text: string, width: number) => (text.startsWith('!') ? text : ` ${text}`).padEnd(width);
  const [anywhere, any] = isNumeric ? ['0.0.0.0/0', '*'] : ['anywhere', 'any'];
  const more = [
    part('--dport') && `${part('-p')} dpt:${port('--dport')}`,
    part('--sport') && `${part('-p')} spt:${port('--sport')}`,
    part('--ctstate') && `ctstate ${part('--ctstate')}`,
    rule.includes('--ipvs') && 'ipvs',
    part('--to-ports') && `redir ports ${part('--to-ports')}`,
    part('--to-source') && `to:${part('--to-source')}`,
    ...['src-type', 'dst-type'].map((kind) => part(`--${kind}`) && `ADDRTYPE match ${kind} LOCAL`),
    part('--to-destination') && `to:${part('--to-destination')}`,
    part('--set-xmark') && `MARK set ${part('--set-xmark')}`,
  ].filter(Boolean);
  const ways = isVerbose ? `${part('-i', any).padEnd(6)} ${part('-o', any).padEnd(6)} ` : '';
  const places = column(part('-s', anywhere), 21) + column(part('-d', anywhere), 21);
  return `${isVerbose ? '    0     0 ' : ''}${part('-j').padEnd(10)} ${part('-p', 'all').padEnd(4)} -- ${ways && ` ${ways}`}${places}${more.map((text) => ` ${text}`).join('')}`;
}

/** Imitates `iptables`: lists the engine's rules for services, and changes the user's rules in the `filter` table. */
export const iptables: Program = function* (process) {
  const { argv, stdout, stderr } = process;
  if (/^(?:-V|--version)$/.test(argv[1] ?? '')) {
    stdout('iptables v1.8.9 (nf_tables)\n');
    return 0;
  }
  const entered = enteredNamespace(process);
  if (!argv.slice(1).some((word) => /^(-[a-z]*[LS][a-z]*|--list(-rules)?)$/.test(word))) {
    if (entered) throw new Error('in this namespace, the simulation only lists rules');
    return yield* changeFilter(process);
  }
  const long = { table: 't', list: 'L', 'list-rules': 'S', numeric: 'n', verbose: 'v', 'line-numbers': 'l' };
  const { flags, values, operands } = readOptions(argv.slice(1), { long, flags: 'LSlnvwx', values: 't' });
  const name = values.get('t')?.at(-1) ?? 'filter';
  const { chains: own, policies } =
    name === 'filter' && !entered ? filterTableOf(process) : { chains: {}, policies: {} };
  let table: Table = own;
  if (name === 'mangle' || name === 'nat') {
    const kernel = yield* process.outside!.kernel(process);
    const namespace = entered && kernel.namespaces.find((one) => one.name === entered.name);
    const marks = namespace?.kind === 'balancer' ? ofBalancer(namespace) : noMarks;
    table = name === 'mangle' ? marks : namespace ? inNamespace(namespace, kernel) : ofMachine(kernel);
  } else if (name !== 'filter' || entered) {
    stderr('iptables: the simulation lists the tables "nat" and "mangle", and on a machine "filter"\n');
    return 1;
  } else if (!/^(?:IN|OUT)PUT$/.test(operands[0] ?? ''))
    table = withEngines(own, yield* process.outside!.kernel(process));
  const chains = Object.entries(table).filter(([chain]) => chain === (operands[0] ?? chain));
  if (chains.length === 0) {
    stderr('iptables: No chain/target/match by that name.\n');
    return 1;
  }
  const isOwn = (chain: string) => !Object.hasOwn(noMarks, chain);
  const policyOf = (chain: string) =>
    (policies as Readonly<Record<string, string>>)[chain] ??
    (chain === 'FORWARD' && name === 'filter' ? 'DROP' : 'ACCEPT');
  const isVerbose = flags.has('v');
  const numbered = (text: string | number) => (flags.has('l') ? String(text).padEnd(5) : '');
  const [asked = '', number] = operands;
  if (number !== undefined) {
    const rule = table[asked]![Number(number) - 1];
    if (rule)
      stdout(`${flags.has('S') ? `-A ${asked} ${rule}` : numbered(number) + row(rule, flags.has('n'), isVerbose)}\n`);
    return 0;
  }
  if (flags.has('S')) {
    for (const [chain] of chains) stdout(isOwn(chain) ? `-N ${chain}\n` : `-P ${chain} ${policyOf(chain)}\n`);
    for (const [chain, rules] of chains) for (const rule of rules) stdout(`-A ${chain} ${rule}\n`);
    return 0;
  }
  const head = isVerbose
    ? ' pkts bytes target     prot opt in     out     source               destination         '
    : 'target     prot opt source               destination         ';
  const shown = chains.map(([chain, rules]) => {
    const jumps = Object.values(table).flatMap((all) => all.filter((rule) => rule.endsWith(`-j ${chain}`)));
    const about = isOwn(chain)
      ? `${jumps.length} references`
      : `policy ${policyOf(chain)}${isVerbose ? ' 0 packets, 0 bytes' : ''}`;
    const rows = rules.map((rule, at) => `${numbered(at + 1)}${row(rule, flags.has('n'), isVerbose)}\n`);
    return `Chain ${chain} (${about})\n${numbered('num')}${head}\n${rows.join('')}`;
  });
  stdout(shown.join('\n'));
  return 0;
};

/** Imitates `iptables-save [-t TABLE]`, with the same rules as `iptables -S`. */
export const iptablesSave: Program = function* (process) {
  const wanted = readOptions(process.argv.slice(1), { values: 't', long: { table: 't' } }).value('t');
  const stdout = (text: string) =>
    process.stdout(text.replace(/^-[PN] (\S+) ?(.*)/, (_, chain, policy) => `:${chain} ${policy || '-'} [0:0]`));
  for (const table of wanted ? [wanted] : [enteredNamespace(process) ? 'mangle' : 'filter', 'nat']) {
    stdout(`*${table}\n`);
    if (yield* finish(iptables, derive(process, { argv: ['iptables', '-t', table, '-S'], stdout }))) return 1;
    stdout('COMMIT\n');
  }
  return 0;
};
