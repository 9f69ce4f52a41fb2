import type { JoinRequest, LabNode, Swarm, SystemInfo } from '../../../api';
import { joinHostPort, splitHostPort } from '../../../formats/host-port';
import type { Api } from '../../../terminal/docker/api';
import type { Cli } from '../../../terminal/docker/cli';
import type { JoinBody, Role } from '../../../terminal/docker/guesses';
import { hasAddress } from '../../../terminal/shell/engines';
import { isBelowVirtualBoxRange } from '../../docker-machine/machines';
import { sayGuess } from '../notes';
import { roleByName } from '../pages/roles';
import { managersByAddress } from './author-addresses';

/** The roles whose join tokens a script has asked for before the next join, keyed by the clock of its shell. */
const asked = new WeakMap<object, { readonly roles: Set<Role>; isUsed: boolean; readonly isRotated: boolean }>();

/** Records the role whose join token a script asks for, because the author's own token doesn't reveal its role. */
export function noteRole({ process: { clock } }: Cli, role: Role, isRotated: boolean): void {
  const known = asked.get(clock);
  const roles = known && !known.isUsed ? [...known.roles] : [];
  asked.set(clock, { roles: new Set([...roles, role]), isUsed: false, isRotated });
}

/** Forgets which roles' join tokens the script asked for, because a new swarm has new tokens. */
export const forgetRoles = ({ process: { clock } }: Cli): boolean => asked.delete(clock);

/** Returns the port on which a manager accepts joins. */
const portOf = ({ NodeID, RemoteManagers }: SystemInfo['Swarm']): string =>
  splitHostPort(RemoteManagers?.find((one) => one.NodeID === NodeID)?.Addr ?? '')[1] ?? '2377';

const swarmOf = (token: string): string => token.replace(/-[^-]*$/, '');

/**
 * The prefixes of the join tokens that the script's swarm had before its root certificate changed, keyed by the clock
 * of the script's shell.
 */
const ended = new WeakMap<object, readonly string[]>();

/**
 * Records that a certificate rotation invalidated the swarm's join tokens, so that they aren't mistaken for the
 * author's tokens.
 */
export function endTokens({ process: { clock } }: Cli, { JoinTokens }: Swarm): void {
  ended.set(clock, [...(ended.get(clock) ?? []), swarmOf(JoinTokens.Worker)]);
}

const hasEnded = ({ process: { clock } }: Cli, token: string): boolean =>
  ended.get(clock)?.includes(swarmOf(token)) ?? false;

/**
 * Maps the prefix of each join token that was printed to a script to its swarm's ID, latest last. The key is the clock
 * of the script's shell.
 */
const shown = new WeakMap<object, Map<string, string>>();

/**
 * Records that the simulation issued this swarm's join tokens, so that a later swarm doesn't mistake them for the
 * author's tokens.
 */
export function noteTokens({ process: { clock } }: Cli, { ID, JoinTokens: { Worker } }: Swarm): void {
  const swarms = shown.get(clock) ?? new Map<string, string>();
  swarms.delete(swarmOf(Worker));
  shown.set(clock, swarms.set(swarmOf(Worker), ID));
}

const isIssued = (cli: Cli, token: string): boolean =>
  hasEnded(cli, token) || (shown.get(cli.process.clock)?.has(swarmOf(token)) ?? false);

/**
 * Returns true if two join tokens start the same but have different secrets, like two tokens of one swarm that the
 * author has shortened.
 */
function areGarbledPair(...tokens: readonly [string, string]): boolean {
  const [a, b] = tokens.map((token) => /^SWMTKN-1-([0-9a-z]{8})[0-9a-z]*-([0-9a-z]{4})[0-9a-z]{12,}$/.exec(token));
  return Boolean(a && b && a[1] === b[1] && a[2] !== b[2]);
}

/** The role assigned to each of the author's join tokens, keyed by the clock of the script's shell. */
const given = new WeakMap<object, Map<string, Role>>();

/**
 * Guesses if a join token is for a manager or a worker. An author's token gets the role whose token the script just
 * asked for, or else the role in the machine's name. Failing that, it counts as a worker token, unless another token of
 * the same swarm already does.
 */
function roleOf({ process: { clock } }: Cli, token: string, { JoinTokens }: Swarm, machine = ''): Role {
  const known = asked.get(clock);
  const [wanted] = known?.roles.size === 1 && !known.isUsed ? known.roles : [];
  // After a rotation, tutorials try the old token before the new one.
  if (known && !(known.isRotated && given.get(clock)?.has(token))) known.isUsed = true;
  if (token === JoinTokens.Manager || /^<.*manager/i.test(token)) return 'manager';
  if (token === JoinTokens.Worker || /^<.*worker/i.test(token)) return 'worker';
  const roles = given.get(clock) ?? new Map<string, Role>();
  // An invented token such as `SWMTKN-1-yyy` arrives here as a placeholder, in angle brackets.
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

/** The simulated join tokens that have replaced the author's real tokens, keyed by the clock of the script's shell. */
const taken = new WeakMap<object, Map<string, string>>();

/**
 * Returns the simulated swarm's join token to use in place of the author's. A real token, even a shortened one, always
 * gets the same replacement, so that it stops working after a token rotation.
 */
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

/**
 * Returns the machines of the swarm that a join token refers to, if the script has seen several swarms. That is the
 * swarm that issued the token or was chosen for it earlier, or else the one shown last.
 */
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

/**
 * Returns true if a join token belongs to another swarm: its first part names a different certificate authority, or the
 * tutorial has shortened or replaced it.
 */
function isForeign(token: string, { JoinTokens }: Swarm): boolean {
  if (
    /^(?:SWMTKN-.*)?<.+>|^SWMTKN-.*(?:\.\.\.|\u2026|xxx|\*\*\*|token|your)/i.test(token) &&
    !Object.values(JoinTokens).includes(token)
  )
    return true;
  // A shortened real token still mixes letters and digits, while a deliberately wrong token is usually a plain word.
  const cut = /^SWMTKN-1-((?=[a-z]*\d+[a-z]+\d)[0-9a-z]{10,})(?:-[0-9a-z]*)?$/;
  const authority = (/^SWMTKN-1-([0-9a-z]{20,})-[0-9a-z]{20,}$/.exec(token) ?? cut.exec(token))?.[1];
  return authority !== undefined && !JoinTokens.Worker.includes(authority);
}

/**
 * Rewrites a join request for the script's own swarm if it has the address of the author's manager or the author's
 * token. Returns undefined for any other request.
 */
export async function joinOwnSwarm<Request extends JoinBody>(
  cli: Cli,
  api: Api,
  request: Request,
): Promise<Request | undefined> {
  const [place = ''] = request.RemoteAddrs;
  const host = place.replace(/^tcp:\/\/|:\d*$|[[\]]/g, '');
  // Don't repair addresses that fail on any swarm: a token, a URL, or a port followed by a second port, a space or a
  // slash.
  if (/^(?:SWMTKN-|https?:)|:\d+(?::\d+|[\s/])$/.test(place)) return undefined;
  const machines = await api.engine.lab.nodes();
  const named = machines.find((one) => [one.Hostname, one.renamed].includes(host) || hasAddress(one, host));
  const isKnown = named !== undefined;
  const { Name } = await api.get<SystemInfo>('/info');
  const networkOf = (address = '') => address.replace(/\d+$/, '');
  const own = networkOf(machines.find(({ Hostname }) => Hostname === Name)?.Address);
  const running = machines.filter(({ ID, power }) => ID !== undefined && power === 'on');
  const meant = await managersFor(cli, request.JoinToken, running);
  // Prefer managers on this machine's network, because engines in containers form a swarm separate from that of the
  // machines.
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
    // Use the manager's own address if its advertised one, taken from the author, belongs to a simulated machine.
    const address = machines.some((one) => one.Address === NodeAddr) ? Address : NodeAddr;
    return { ...request, JoinToken: token, RemoteAddrs: [joinHostPort(address, portOf(state))] };
  }
  return undefined;
}

/** The machines that have joined instead of the shell's own machine, keyed by the shell's clock. */
const standIns = new WeakMap<object, readonly string[]>();

/**
 * Joins a machine that is in no swarm when a script runs `docker swarm join` on a manager. Tutorials switch to the next
 * machine at this point, but a script has only one shell. Adds new machines once the free ones are used up. Returns the
 * role, or undefined if the join is meant for this machine.
 */
export async function joinNextMachine(cli: Cli, api: Api, wish: JoinBody): Promise<Role | undefined> {
  const { engine, clock } = cli.process;
  if (wish.JoinToken === '') return undefined;
  const own = (await api.get<SystemInfo>('/info')).Swarm;
  if (!own.ControlAvailable) return undefined;
  const swarm = await api.get<Swarm>('/swarm');
  // Don't guess if the script names the machine and uses this swarm's real token.
  const isNamed = cli.globals.changed('host') || Boolean(cli.process.env.DOCKER_HOST);
  if (isNamed && Object.values(swarm.JoinTokens).includes(wish.JoinToken)) return undefined;
  const { lab } = api.engine;
  // The machine that runs docker-machine isn't one of the script's nodes.
  const isFree = ({ ID, power, Address }: LabNode) =>
    ID === undefined && power === 'on' && !isBelowVirtualBoxRange(Address);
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
 * Makes the last worker that joined from this shell leave, when a script runs `docker swarm leave` on the manager,
 * which can't leave. Returns true if a worker left.
 */
export async function leaveNextMachine(cli: Cli, api: Api): Promise<boolean> {
  const { engine, clock } = cli.process;
  const names = standIns.get(clock);
  if (!names || !(await api.get<SystemInfo>('/info')).Swarm.ControlAvailable) return false;
  // A worker that the tutorial has force-removed leaves first.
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
