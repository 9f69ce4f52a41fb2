// Judges the connections to a server that listens only on the address of its own host name.
import { say } from '../../formats/message';
import { portNotServed } from '../../rules/ports/port-not-served';
import { unknownPort } from '../../rules/ports/unknown-port';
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

/** Returns where a server's settings bind a port to its host name, and to no other address that a client can reach. */
function findBinding(
  copy: CopyView,
  { service, container }: RunningTask,
  port: number,
): 'command' | 'file' | undefined {
  const { hostname, serverArgv } = container;
  const command = serverArgv.join(' ');
  const files = copy.filesOf(service);
  if (!command.includes(hostname) && !files.some(({ text }) => text.includes(hostname))) return undefined;

  const unread = copy.unreadFilesOf(service)?.paths ?? [];
  const read = files.filter(({ path }) => !unread.includes(path));
  const inCommand = listHosts(command, port);
  const inFiles = read.flatMap(({ text }) => listHosts(text.replace(comment, ''), port));

  const hosts = [...inCommand, ...inFiles].filter((host) => !loopbackHost.test(host));
  if (hosts.length === 0 || hosts.some((host) => host !== hostname)) return undefined;
  return inCommand.includes(hostname) ? 'command' : 'file';
}

const listenEverywhere = (service: string) => say('Let {0} listen on 0.0.0.0.', service);

/**
 * A task has an address on each of its networks. The routing mesh sends to the one on the ingress network, and the
 * task's host name never leads there (moby/moby#43141).
 */
export function judgeBoundPort(copy: CopyView, task: RunningTask, port: number): Outcome | undefined {
  const binding = findBinding(copy, task, port);
  if (!binding) return undefined;

  const { service, container } = task;
  const cause = say(
    '{0} listens on port {1} only at the address of its host name {2}. The routing mesh uses another address of the task.',
    service,
    port,
    container.hostname,
  );
  const fix = listenEverywhere(service);
  // A known server obeys its own flags, but only a proxy's imitation shows that it reads a file.
  const isSure = !hasUnknownSetup(container) && (binding === 'command' || isProxy(container));
  if (!isSure) return decidedBy(fix, partly(unknownPort.code, cause));

  return { ...fails(portNotServed.code, cause, fix, { service, port }), fault: { kind: 'settings', service } };
}

/** On several networks, the host name has several addresses, and most servers take only one of them. */
export function judgeBoundNetworks(copy: CopyView, task: RunningTask, port: number): Outcome | undefined {
  const { service, container } = task;
  if (copy.networksOf(copy.service(service)).length < 2 || !findBinding(copy, task, port)) return undefined;

  const cause = say(
    '{0} listens on port {1} only at the address of its host name {2}, which may be on another of its networks.',
    service,
    port,
    container.hostname,
  );
  return decidedBy(listenEverywhere(service), partly(unknownPort.code, cause));
}
