// Judges the connections to a server that listens only on the address of its own host name.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { portNotServed } from '../../rules/ports/port-not-served';
import { unknownPort } from '../../rules/ports/unknown-port';
import type { Container } from '../../simulation/daemon/containers/container';
import { readConfiguration } from '../../simulation/daemon/images/image-configuration';
import { findDockerfile, isSurelyBuilt } from '../../simulation/daemon/images/records';
import { envToMap } from '../../simulation/daemon/images/words';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { decidedBy, fails, partly } from './outcomes';
import { hasUnknownSetup, isProxy } from './ports';

/** Captures the host and the port in `listen files:80`, `bind *:80`, `listen 80` or `--bind=files:80`. */
const listenAddress =
  /(?:^|[\s;{]|--)(?:listen|bind)(?:[-_]addr(?:ess)?)?[\s=:]+["']?(?:([^\s"';]*):)?(\d+)(?![\w.])/gim;
/** Captures the hosts of a setting for all ports, as in `--bind a b`, `bind-address = a` or `listen_addresses='a,b'`. */
const listenHosts =
  /(?:^[ \t]*|--|-c )(?:listen|bind)(?:[-_]?(?:addr(?:ess(?:es)?)?|ip))?[ \t=:]+["']?((?:(?!--|-\w )[\w.:*-]+[ ,]*)+)/gim;
const hasPort = /^\d+$|[^:]:\d+$/;
const loopbackHost = /^(?:localhost$|127\.|-?::1$)/;
const comment = /#.*/g;

function listHosts(text: string, port: number): string[] {
  const withPort = [...text.matchAll(listenAddress)].flatMap(([, host = '', own]) =>
    Number(own) === port ? host : [],
  );
  const lists = [...text.matchAll(listenHosts)].map(([, hosts = '']) => hosts.split(/[ ,]+/).filter(Boolean));
  return [...withPort, ...lists.filter((hosts) => !hosts.some((host) => hasPort.test(host))).flat()];
}

/** A server listens on a port only at its host name's address. */
interface Binding {
  /** False if the program may ignore the setting, or mean something else by it. */
  readonly isSure: boolean;
  readonly fix?: Message;
}

/** Matches the ways in which a shell gets the container's host name, or its address. */
const ownNameInShell = /\$HOSTNAME\b|\$\{HOSTNAME\}|\$\(hostname(?: -[if])?\)|`hostname(?: -[if])?`/g;
const shell = /(?:^|\/)(?:ba|a|da)?sh$/;
/** Captures the host of `--host web`, and the port of `-b web:80`. */
const hostFlag = /\s(?:--host|--bind|--listen|-b|-H)[ =]["']?(?:\w+:\/\/)?([\w.-]+)(?::(\d+))?(?![^\s"';])/g;
const portFlag = /\s(?:--port|-p)[ =]["']?(\d+)\b/;
const endOfCommand = /[;&|\n]+/;
/** Matches an address that stands for all of a container's own. */
const anyAddress = /0\.0\.0\.0|\[::\]|[\s="']:\d/;
const hostVariable = /^(?:(?:APP|HTTP|SERVER)_)?(?:HOST|BIND|LISTEN)(?:_(?:ADDR(?:ESS)?|HOST))?=/;

const variableOf = ({ given }: Container, name: string): string | undefined =>
  given.Env?.findLast((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);

/** Returns the server's command, in which a shell has filled in the host name. */
function expandCommand(container: Container): string {
  const { serverArgv, hostname } = container;
  // The simulated shell may have run `hostname -i` already.
  const asksAddress = container.argv.some((word) => word.includes('hostname -i'));
  const own = asksAddress ? (container.sandbox?.endpoints ?? []).map(({ address }) => stripPrefixLength(address)) : [];
  const command = serverArgv.join(' ').replace(/[\d.]{7,}/g, (address) => (own.includes(address) ? hostname : address));

  const isExpanded = serverArgv.some((word) => shell.test(word)) && !command.includes('HOSTNAME=');
  return isExpanded ? command.replace(ownNameInShell, variableOf(container, 'HOSTNAME') ?? hostname) : command;
}

/** Flags that name both the host and the port mean the same to any server. An earlier command may be a client. */
function hasBindingFlags(command: string, hostname: string, port: number): boolean {
  const last = command.split(endOfCommand).at(-1) ?? '';
  const flags = [...last.matchAll(hostFlag)].filter(([, , own = portFlag.exec(last)?.[1]]) => Number(own) === port);
  return flags.length > 0 && flags.every(([, host]) => host === hostname) && !anyAddress.test(command);
}

function findInSettings(copy: CopyView, { service, container }: RunningTask, port: number): Binding | undefined {
  const { hostname } = container;
  const command = expandCommand(container);
  const files = copy.filesOf(service);
  if (!command.includes(hostname) && !files.some(({ text }) => text.includes(hostname))) return undefined;

  const unread = copy.unreadFilesOf(service)?.paths ?? [];
  const read = files.filter(({ path }) => !unread.includes(path));
  const hasFlags = hasBindingFlags(command, hostname, port);
  const inCommand = hasFlags ? [hostname] : listHosts(command, port);
  const inFiles = read.flatMap(({ text }) => listHosts(text.replace(comment, ''), port));

  const hosts = [...inCommand, ...inFiles].filter((host) => !loopbackHost.test(host));
  if (hosts.length === 0 || hosts.some((host) => host !== hostname)) return undefined;

  // A known server obeys its own flags, but only a proxy's imitation shows that it reads a file.
  const isObeyed = !hasUnknownSetup(container) && (inCommand.includes(hostname) || isProxy(container));
  return { isSure: hasFlags || isObeyed };
}

/** A variable such as `HOST` may also be the name that a server puts into its links. */
function findInVariables({ given, hostname }: Container): Binding | undefined {
  const values = (given.Env ?? [])
    .filter((pair) => hostVariable.test(pair))
    .map((pair) => pair.replace(hostVariable, ''));
  return values.length > 0 && values.every((value) => value === hostname) ? { isSure: false } : undefined;
}

/** Matches a command that starts Next.js's server, with nothing before it that could set a variable. */
const plainStart = /^(?:\S*(?:tini|dumb-init) (?:-- )?)?(?:\S*\/)?(?:node|bun) \S*server\.js$/;
const nextPort = 3000;

/** Docker sets `HOSTNAME` to the container's host name, and Next.js listens there. */
function findInImage(copy: CopyView, { service, container }: RunningTask, port: number): Binding | undefined {
  const { definition, given, hostname } = container;
  const dockerfile = findDockerfile(definition.records);
  if (!dockerfile?.bindsHostName) return undefined;

  const built = readConfiguration(definition.records?.find((record) => record.dockerfile === dockerfile)?.config ?? {});
  const ownPort = variableOf(container, 'PORT') ?? envToMap(built.env).get('PORT') ?? nextPort;
  const entrypoint = given.Entrypoint ?? built.entrypoint ?? [];
  const command = [...entrypoint, ...(given.Cmd ?? (given.Entrypoint ? [] : built.command) ?? [])].join(' ');
  const isElsewhere = (variableOf(container, 'HOSTNAME') ?? hostname) !== hostname || anyAddress.test(hostname);
  if (Number(ownPort) !== port || isElsewhere || command.includes('HOSTNAME') || !command.includes('server.js'))
    return undefined;

  const isAsWritten = plainStart.test(command);
  const hasKnownVariables = definition.parent !== undefined && !copy.hintsOf(service).hasUnreadVariables;
  return {
    isSure: dockerfile.bindsHostName === 'surely' && isSurelyBuilt(dockerfile) && isAsWritten && hasKnownVariables,
    fix: say('Give {0} the variable HOSTNAME=0.0.0.0. Next.js listens at the address of that variable.', service),
  };
}

/** Finds what binds a port to a server's host name, and to no other address that a client can reach. */
const findBinding = (copy: CopyView, task: RunningTask, port: number): Binding | undefined =>
  findInSettings(copy, task, port) ?? findInImage(copy, task, port) ?? findInVariables(task.container);

/** Without a `hostname`, each container has its ID as its name, and those of a copy mean nothing to the user. */
const showHostName = (copy: CopyView, { service, container }: RunningTask): string =>
  copy.service(service).Spec.TaskTemplate.ContainerSpec?.Hostname ? container.hostname : '$HOSTNAME';

const listenEverywhere = (service: string) => say('Let {0} listen on 0.0.0.0.', service);

/**
 * A task has an address on each of its networks. The routing mesh sends to the one on the ingress network, and the
 * task's host name never leads there (moby/moby#43141).
 */
export function judgeBoundPort(copy: CopyView, task: RunningTask, port: number): Outcome | undefined {
  const binding = findBinding(copy, task, port);
  if (!binding) return undefined;

  const { service } = task;
  const cause = say(
    '{0} listens on port {1} only at the address of its host name {2}. The routing mesh uses another address of the task.',
    service,
    port,
    showHostName(copy, task),
  );
  const { isSure, fix = listenEverywhere(service) } = binding;
  if (!isSure) return decidedBy(fix, partly(unknownPort.code, cause));

  return { ...fails(portNotServed.code, cause, fix, { service, port }), fault: { kind: 'settings', service } };
}

/** On several networks, the host name has several addresses, and most servers take only one of them. */
export function judgeBoundNetworks(copy: CopyView, task: RunningTask, port: number): Outcome | undefined {
  const { service } = task;
  const binding = copy.networksOf(copy.service(service)).length > 1 && findBinding(copy, task, port);
  if (!binding) return undefined;

  const cause = say(
    '{0} listens on port {1} only at the address of its host name {2}, which may be on another of its networks.',
    service,
    port,
    showHostName(copy, task),
  );
  return decidedBy(binding.fix ?? listenEverywhere(service), partly(unknownPort.code, cause));
}
