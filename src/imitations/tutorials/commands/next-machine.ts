import type { JoinRequest, LabNode, Swarm, SystemInfo } from '../../../api';
import { joinHostPort, splitHostPort } from '../../../formats/host-port';
import type { Api } from '../../../terminal/docker/api';
import type { Cli } from '../../../terminal/docker/cli';
import type { JoinBody, Role } from '../../../terminal/docker/guesses';
import { isBeside } from '../../../terminal/machine/machines';
import { hasAddress } from '../../../terminal/shell/engines';
import { sayGuess } from '../notes';
import { roleByName } from '../pages/roles';
import { managersByAddress } from './author-addresses';

/** The roles whose tokens a script asked for before machines joined with them, by the clock of its shell. */
const asked = new WeakMap<object, { readonly roles: Set<Role>; isUsed: boolean; readonly isRotated: boolean }>();

/** Remembers for whom a script gets a token: its author's own token doesn't tell. */
export function noteRole({ process: { clock } }: Cli, role: Role, isRotated: boolean): void {
  const known = asked.get(clock);
  const roles = known && !known.isUsed ? [...known.roles] : [];
  asked.set(clock, { roles: new Set([...roles, role]), isUsed: false, isRotated });
}

/** A new swarm has new tokens. */
export const forgetRoles = ({ process: { clock } }: Cli): boolean => asked.delete(clock);

/** The port on which a manager takes joins. */
const portOf = ({ NodeID, RemoteManagers }: SystemInfo['Swarm']): string =>
  splitHostPort(RemoteManagers?.find((one) => one.NodeID === NodeID)?.Addr ?? '')[1] ?? '2377';

const swarmOf = (token: string): string => token.replace(/-[^-]*$/, '');

/** The first parts of the tokens that the script's own swarm had before its certificate changed, by the clock of its shell. */
const ended = new WeakMap<object, readonly string[]>();

/** Remembers that a rotation of the certificate ends a swarm's tokens: they don't pass for those of the script's author. */
export function endTokens({ process: { clock } }: Cli, { JoinTokens }: Swarm): void {
  ended.set(clock, [...(ended.get(clock) ?? []), swarmOf(JoinTokens.Worker)]);
}

const hasEnded = ({ process: { clock } }: Cli, token: string): boolean =>
  ended.get(clock)?.includes(swarmOf(token)) ?? false;

/** The first parts of the tokens that a script was shown, the latest last, with the IDs of their swarms, by the clock of its shell. */
const shown = new WeakMap<object, Map<string, string>>();

/** Remembers that the simulation has issued a swarm's tokens: they don't pass for those of the script's author in a later swarm. */
export function noteTokens({ process: { clock } }: Cli, { ID, JoinTokens: { Worker } }: Swarm): void {
  const swarms = shown.get(clock) ?? new Map<string, string>();
  swarms.delete(swarmOf(Worker));
  shown.set(clock, swarms.set(swarmOf(Worker), ID));
}

const isIssued = (cli: Cli, token: string): boolean =>
  hasEnded(cli, token) || (shown.get(cli.process.clock)?.has(swarmOf(token)) ?? false);

/** Whether two tokens begin alike and have different secrets, as those of one swarm do after their author has cut parts out. */
function areGarbledPair(...tokens: readonly [string, string]): boolean {
  const [a, b] = tokens.map((token) => /^SWMTKN-1-([0-9a-z]{8})[0-9a-z]*-([0-9a-z]{4})[0-9a-z]{12,}$/.exec(token));
  return Boolean(a && b && a[1] === b[1] && a[2] !== b[2]);
}

/** The roles that the tokens of a script's author got, by the clock of its shell. */
const given = new WeakMap<object, Map<string, Role>>();

/**
 * The role for which a token is. One of the script's author has the role that the script just asked for. Else it has the role that
 * the name of its machine shows, or is a worker's, unless the other token of that swarm was one.
 */
function roleOf({ process: { clock } }: Cli, token: string, { JoinTokens }: Swarm, machine = ''): Role {
  const known = asked.get(clock);
  const [wanted] = known?.roles.size === 1 && !known.isUsed ? known.roles : [];
  // A page tries the old token before the one that a rotation gave.
  if (known && !(known.isRotated && given.get(clock)?.has(token))) known.isUsed = true;
  if (token === JoinTokens.Manager || /^<.*manager/i.test(token)) return 'manager';
  if (token === JoinTokens.Worker || /^<.*worker/i.test(token)) return 'worker';
  const roles = given.get(clock) ?? new Map<string, Role>();
  // A page's made-up token, as `SWMTKN-1-yyy`, comes as a placeholder.
  const plain = token.replace(/^<(SWMTKN.*)>$/, '$1');
  const isOther = (one: string) =>
    one !== plain && (swarmOf(one) === swarmOf(plain) || (known?.roles.size === 2 && areGarbledPair(one, plain)));
  const other = [...roles].find(([one]) => isOther(one))?.[1];
  const usual = roles.get(plain) ?? (other === 'worker' ? 'manager' : 'worker');
  const isSame = known?.roles.size === 1 && known.roles.has('manager');
  const role = token.startsWith('<')
    ? (wanted ?? roleByName(machine) ?? (isSame ? 'manager' : usual))
    : (wanted ?? roles.get(token) ?? roleByName(machine) ?? usual);
  if (!plain.startsWith('<')) given.set(clock, roles.set(plain, role));
  return role;
}

/** The own tokens that stood for real tokens of a script's author, by the clock of its shell. */
const taken = new WeakMap<object, Map<string, string>>();

/** This swarm's token for a role. A real token that has joined before, also a shortened one, stands for the same one again, so a rotation ends it. */
function ownToken(cli: Cli, token: string, role: Role, { JoinTokens }: Swarm): string {
  if (isIssued(cli, token)) return token;
  const { clock } = cli.process;
  const newest = role === 'manager' ? JoinTokens.Manager : JoinTokens.Worker;
  const isShortened = /^SWMTKN-1-.*(?:\.\.\.|\u2026).*(?=[a-z]*\d)(?=\d*[a-z])[0-9a-z]{6}$/.test(token);
  if (!isShortened && !/^SWMTKN-1-[0-9a-z]{40,}-[0-9a-z]{20,}$/.test(token)) return newest;
  const key = `${role} ${isShortened ? token.slice(-6) : token}`;
  const tokens = taken.get(clock) ?? new Map<string, string>();
  const earlier = tokens.get(key) ?? token;
  const own = swarmOf(earlier) === swarmOf(newest) || hasEnded(cli, earlier) ? earlier : newest;
  taken.set(clock, tokens.set(key, own));
  return own;
}

/** The machines that manage the swarm which a token means, where a script has seen several: its own or earlier one, else the one shown last. */
async function managersFor(
  { process: { clock, engine } }: Cli,
  token: string,
  machines: readonly LabNode[],
): Promise<readonly LabNode[]> {
  const swarms = shown.get(clock);
  if (!swarms || swarms.size < 2) return [];
  const earlier = [...(taken.get(clock) ?? [])].find(([key]) => swarmOf(key).endsWith(` ${swarmOf(token)}`))?.[1];
  const meant = swarms.get(swarmOf(earlier ?? token)) ?? [...swarms.values()].at(-1);
  const found: LabNode[] = [];
  for (const one of machines) {
    const info = await engine(`tcp://${one.Hostname}:2375`)
      .system.info()
      .catch(() => undefined);
    if (info?.Swarm.Cluster?.ID === meant) found.push(one);
  }
  return found;
}

/** Whether a token is of another swarm: its first part names the certificate authority, unless a page has shortened or replaced it. */
function isForeign(token: string, { JoinTokens }: Swarm): boolean {
  if (
    /^(?:SWMTKN-.*)?<.+>|^SWMTKN-.*(?:\.\.\.|\u2026|xxx|\*\*\*|token|your)/i.test(token) &&
    !Object.values(JoinTokens).includes(token)
  )
    return true;
  // A page may shorten a real token, which mixes letters and digits. Scripts write wrong tokens as words.
  const cut = /^SWMTKN-1-((?=[a-z]*\d+[a-z]+\d)[0-9a-z]{10,})(?:-[0-9a-z]*)?$/;
  const authority = (/^SWMTKN-1-([0-9a-z]{20,})-[0-9a-z]{20,}$/.exec(token) ?? cut.exec(token))?.[1];
  return authority !== undefined && !JoinTokens.Worker.includes(authority);
}

/**
 * The same request for the script's own swarm, when it names a manager of the author's, or has a token of the author's swarm;
 * undefined for any other.
 */
export async function joinOwnSwarm<Request extends JoinBody>(
  cli: Cli,
  api: Api,
  request: Request,
): Promise<Request | undefined> {
  const [place = ''] = request.RemoteAddrs;
  const host = place.replace(/^tcp:\/\/|:\d*$|[[\]]/g, '');
  // A token or a URL in the place of the address is a mistake on every swarm, and so is a second port or a blank behind the first.
  if (/^(?:SWMTKN-|https?:)|:\d+(?::\d+|[\s/])$/.test(place)) return undefined;
  const machines = await api.engine.lab.nodes();
  const named = machines.find((one) => [one.Hostname, one.renamed].includes(host) || hasAddress(one, host));
  const isKnown = named !== undefined;
  const { Name } = await api.get<SystemInfo>('/info');
  const networkOf = (address = '') => address.replace(/\d+$/, '');
  const own = networkOf(machines.find(({ Hostname }) => Hostname === Name)?.Address);
  const running = machines.filter(({ ID, power }) => ID !== undefined && power === 'on');
  const meant = await managersFor(cli, request.JoinToken, running);
  // Engines in containers have a swarm of their own, beside that of the machines.
  const members = running
    .sort((a, b) => Number(meant.includes(b)) - Number(meant.includes(a)))
    .sort((a, b) => Number(networkOf(b.Address) === own) - Number(networkOf(a.Address) === own))
    .sort((a, b) => Number(b === named) - Number(a === named));
  for (const { Hostname, Address, renamed = Hostname } of members) {
    const manager = cli.process.engine(`tcp://${Hostname}:2375`);
    const state = (await manager.system.info()).Swarm;
    const { ControlAvailable, NodeAddr } = state;
    if (!ControlAvailable) continue;
    const swarm = await manager.swarm.inspect();
    if (isKnown && (isIssued(cli, request.JoinToken) || !isForeign(request.JoinToken, swarm))) return undefined;
    sayGuess(
      cli,
      isKnown
        ? `# This token is of another swarm: the one of ${renamed} is taken instead\n`
        : `# ${host || 'An empty address'} isn't a machine of this simulation: ${renamed} is the manager instead\n`,
    );
    if (!isKnown && /^[\d.]+$/.test(host)) managersByAddress(cli.process.clock).set(host, Hostname);
    const { JoinToken } = request;
    const token = JoinToken && ownToken(cli, JoinToken, roleOf(cli, JoinToken, swarm, Name), swarm);
    // The address of the author's manager may be another machine's here.
    const address = machines.some((one) => one.Address === NodeAddr) ? Address : NodeAddr;
    return { ...request, JoinToken: token, RemoteAddrs: [joinHostPort(address, portOf(state))] };
  }
  return undefined;
}

/** The machines that have joined in place of a shell's own, by the clock of that shell. */
const standIns = new WeakMap<object, readonly string[]>();

/**
 * Lets a machine join that is in no swarm, when a script types `docker swarm join` on a manager: tutorials go on at their next
 * machine, and a script has one shell. When those are used up, new machines join. Gives the role; undefined when this machine itself is meant.
 */
export async function joinNextMachine(cli: Cli, api: Api, wish: JoinBody): Promise<Role | undefined> {
  const { engine, clock } = cli.process;
  if (wish.JoinToken === '') return undefined;
  const own = (await api.get<SystemInfo>('/info')).Swarm;
  if (!own.ControlAvailable) return undefined;
  const swarm = await api.get<Swarm>('/swarm');
  // A script that names the machine and asks for the token means what it says.
  const isNamed = cli.globals.changed('host') || Boolean(cli.process.env.DOCKER_HOST);
  if (isNamed && Object.values(swarm.JoinTokens).includes(wish.JoinToken)) return undefined;
  const { lab } = api.engine;
  // The machine that runs docker-machine isn't one of the script's nodes.
  const isFree = ({ ID, power, Address }: LabNode) => ID === undefined && power === 'on' && !isBeside(Address);
  const next =
    (await lab.nodes()).find(isFree) ?? (standIns.has(clock) ? await lab.addNode({ join: false }) : undefined);
  if (!next) return undefined;
  standIns.set(clock, [...(standIns.get(clock) ?? []), next.Hostname]);
  const name = ('renamed' in next && next.renamed) || next.Hostname;
  const role = roleOf(cli, wish.JoinToken, swarm, name);
  const request = {
    ListenAddr: '0.0.0.0:2377',
    RemoteAddrs: [joinHostPort(own.NodeAddr, portOf(own))],
    JoinToken: ownToken(cli, wish.JoinToken, role, swarm),
    Availability: wish.Availability as NonNullable<JoinRequest['Availability']>,
  };
  await engine(`tcp://${next.Hostname}:2375`).swarm.join(request);
  sayGuess(cli, `# This machine is in the swarm already: ${name} joins it\n`);
  return role;
}

/**
 * Lets the last worker leave that joined in a manager's place, when a script types `docker swarm leave` on that manager, which can't leave.
 * Gives whether one has left.
 */
export async function leaveNextMachine(cli: Cli, api: Api): Promise<boolean> {
  const { engine, clock } = cli.process;
  const names = standIns.get(clock);
  if (!names || !(await api.get<SystemInfo>('/info')).Swarm.ControlAvailable) return false;
  // A worker that the page has removed by force leaves first.
  const members = (await api.engine.nodes.list().catch(() => [])).map(({ ID }) => ID);
  const machines = await api.engine.lab.nodes();
  const isMember = (name: string) =>
    Number(members.includes(machines.find(({ Hostname }) => Hostname === name)?.ID ?? ''));
  for (const name of names.toReversed().sort((a, b) => isMember(a) - isMember(b))) {
    const { swarm, system } = engine(`tcp://${name}:2375`);
    const state = (await system.info().catch(() => undefined))?.Swarm;
    if (state?.LocalNodeState !== 'active' || state.ControlAvailable) continue;
    await swarm.leave();
    const called = machines.find(({ Hostname }) => Hostname === name)?.renamed ?? name;
    sayGuess(cli, `# A manager doesn't leave without --force: ${called}, which joined in this shell, leaves instead\n`);
    return true;
  }
  return false;
}
