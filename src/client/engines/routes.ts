// The two ways to a real node, and what the user can do when neither works.
import ipaddr from 'ipaddr.js';
import type { Node } from '../../api';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { listDockerContexts } from '../node/docker-contexts';
import type { EngineEndpoint, JumpTarget, SshHost } from '../node/endpoint';
import { listTargetOptions, parseHost, sshDestination } from '../node/endpoint';
import { findHostKeyAlias } from '../node/ssh-jump';
import type { UnreachedNode } from './node-engines';
import { nodeLabel, plainHostname } from './node-engines';

export interface Route {
  readonly endpoint: EngineEndpoint;
  /** The node, if `endpoint` is the manager through which ssh jumps there. */
  readonly jumpTo?: JumpTarget;
}

/** Finds the context that has the node's host name. Docker itself makes up `default`, so that one says nothing. */
export async function findContextRoute(node: Node): Promise<Route | undefined> {
  const hostname = contextNameOf(node);
  if (hostname === undefined) return undefined;

  const context = (await listDockerContexts()).find(({ name }) => name === hostname);
  return context && { endpoint: context.endpoint };
}

function contextNameOf(node: Node): string | undefined {
  const hostname = plainHostname(node);
  return hostname === 'default' ? undefined : hostname;
}

export function findJumpRoute(node: Node, manager: EngineEndpoint): Route | undefined {
  const address = addressOf(node);
  return address !== undefined && sshLoginOf(manager) ? { endpoint: manager, jumpTo: { address } } : undefined;
}

/** Completes a jump from the user's SSH configuration. */
export async function addHostKeyAlias(route: Route): Promise<Route> {
  const login = sshLoginOf(route.endpoint);
  if (!route.jumpTo || !login) return route;

  const { address } = route.jumpTo;
  return { ...route, jumpTo: { address, hostKeyAlias: await findHostKeyAlias(login, address) } };
}

function sshLoginOf(manager: EngineEndpoint): SshHost | undefined {
  const host = parseHost(manager);
  return host.kind === 'ssh' ? host : undefined;
}

const addressCharacters = /^[\da-f.:]+$/i;
const addressAndPort = /^\[?(.*?)\]?:\d+$/;
/** The kinds of addresses that another machine can have. */
const machineRanges = new Set(['unicast', 'private', 'carrierGradeNat', 'uniqueLocal', 'reserved']);

/** Returns the node's IP address. A manager may have 0.0.0.0 in its status, so its Raft address counts too. */
function addressOf({ Status, ManagerStatus }: Node): string | undefined {
  return [Status.Addr, addressAndPort.exec(ManagerStatus?.Addr ?? '')?.[1]].find(isMachineAddress);
}

function isMachineAddress(text: string | undefined): boolean {
  if (text === undefined || !addressCharacters.test(text)) return false;

  const isAddress = ipaddr.IPv4.isValidFourPartDecimal(text) || ipaddr.IPv6.isValid(text);
  return isAddress && machineRanges.has(ipaddr.parse(text).range());
}

function contextCommand(verb: 'create' | 'update', node: Node, manager: EngineEndpoint): string {
  const { user = 'USER' } = sshLoginOf(manager) ?? {};
  const address = `ssh://${sshDestination({ user, host: addressOf(node) ?? 'ADDRESS' })}`;
  return `docker context ${verb} ${nodeLabel(node)} --docker ${quoteIfNeeded(`host=${address}`)}`;
}

export function describeMissingRoute(node: Node, manager: EngineEndpoint): UnreachedNode {
  const name = nodeLabel(node);
  const mayJump = findJumpRoute(node, manager) !== undefined;

  if (contextNameOf(node) === undefined) {
    const reason = say(
      'No Docker context can have the host name of the node {0}, so connect to a manager over SSH, and add --via-manager.',
      name,
    );
    const inEditor = say(
      'No Docker context can have the host name of the node {0}, so connect to a manager over SSH, and allow connections through it.',
      name,
    );
    return { reason: orInEditor(reason, inEditor), mayJump };
  }

  const command = contextCommand('create', node, manager);
  const byContext = say('To reach the node {0}, run "{1}".', name, command);
  if (!mayJump) return { reason: byContext };

  const reason = say('To reach the node {0}, add --via-manager, or run "{1}".', name, command);
  const inEditor = say(
    'To reach the node {0}, click the swarm’s name in the status bar and allow connections through the manager, or run "{1}".',
    name,
    command,
  );
  return { reason: orInEditor(reason, inEditor), mayJump };
}

export function describeOtherEngine(node: Node, route: Route, manager: EngineEndpoint): Message {
  const name = nodeLabel(node);
  if (route.jumpTo === undefined) {
    const command = contextCommand('update', node, manager);
    return say('The Docker context {0} leads to another engine than the node {0}, so run "{1}".', name, command);
  }

  const command = contextCommand('create', node, manager);
  const { address } = route.jumpTo;
  return say('The engine at {0} isn’t the node {1}, so run "{2}" with the right address.', address, name, command);
}

export function describeFailure(node: Node, { endpoint, jumpTo }: Route, why: string): Message {
  const name = nodeLabel(node);
  const login = sshLoginOf(endpoint);
  if (!jumpTo || !login)
    return say('The node {0} doesn’t answer ({1}), so check "{2}".', name, why, `docker --context ${name} info`);

  const words = ['ssh', '-J', sshDestination(login), ...listTargetOptions(jumpTo), `ssh://${sshDestination(login)}`];
  const command = words.map(quoteIfNeeded).join(' ');
  return say('The login to the node {0} failed ({1}), so log in once with "{2}".', name, why, command);
}
