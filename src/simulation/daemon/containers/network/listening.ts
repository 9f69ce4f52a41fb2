import type { Micros } from '../../../runtime';
import type { HttpRequest } from '../../../unix';
import { toolName } from '../../../unix';
import type { Server } from '../../guest';
import { GuestHost } from '../../guest';
import type { Behaviour } from '../../images/definition';
import { applications, guestNamed, guestOf } from '../../installed-guests';
import type { Wire } from '../../wire';
import type { Container, StartedServer } from '../container';
import { hasUnknownSettings } from '../files/unknown-files';
import { mainProcessOf } from '../processes/main-process';
import { answersOn } from './answered-ports';

export interface RequestEnvironment {
  readonly now: Micros;
  readonly wire: Wire;
}

interface ListeningServer {
  readonly behaviour: Behaviour;
  readonly site: Server | undefined;
  /** True if the server is unknown, so its answers are assumed. */
  readonly assumed: true | undefined;
  /** True if the server is known to listen on the port, because its program or settings name that port. */
  readonly isSure: boolean;
}

/** Matches programs that run beside applications and serve no pages. */
const helpers = /^(?:celery|r?syslogd|sshd|syslog-ng)$/;

export const isReady = (
  { startedAt, isLockedOut }: Container,
  behaviour: Behaviour | undefined,
  now: Micros,
): boolean => !isLockedOut && now >= startedAt + (behaviour?.readyAfter ?? 0);

/**
 * Returns true if a container runs nginx with the image's default configuration. The catalogue's fixed answers are then
 * used, which saves parsing the configuration.
 */
export const isStockNginx = ({ definition, given, site, mounts, task }: Container): boolean =>
  definition.name === 'nginx' &&
  !(site || definition.steps || given.Cmd?.length || given.Entrypoint?.length || task?.files || mounts.length > 0);

/**
 * Opens a container's imitated server. Returns undefined if its settings are mounted from an assumed host folder; the
 * image's description applies then.
 */
function siteOf(container: Container, name: string, started: StartedServer | undefined) {
  const process = container.serverProcess(started);
  if (!process || hasUnknownSettings(container)) return undefined;
  const owner = started ?? container;
  if (!owner.site) container.setServer(guestNamed(name)?.open(new GuestHost(container, process, started)), started);
  return owner.site;
}

export function serverOn(
  container: Container,
  port: number,
  { client, isConfigured, isHandshake }: Partial<HttpRequest>,
  around: RequestEnvironment,
): ListeningServer | undefined {
  if (container.status !== 'running') return undefined;
  const { shellServers = [] } = container;
  const listening = (behaviour: Behaviour, started: StartedServer | undefined): ListeningServer | undefined => {
    if (!isReady(container, behaviour, around.now)) return undefined;
    if (started?.isBehind && port !== 22 && helpers.test(toolName(started.argv?.[0] ?? ''))) return undefined;
    if (client !== undefined && !client.startsWith('127.') && guestOf(behaviour)?.isClosed?.(container.argv, port))
      return undefined;
    const { anyPort = behaviour.site !== undefined && hasUnknownSettings(container) } = behaviour;
    if (isHandshake && behaviour.listens?.includes(port) && isStockNginx(container))
      return { behaviour, site: undefined, assumed: undefined, isSure: true };
    const site = behaviour.site
      ? siteOf(container, behaviour.site, started)
      : anyPort
        ? applications()?.open(container, started)
        : undefined;
    const known = site?.listens?.(port, client);
    // If a proxy and an application run in the same container, assume that the application listens on the port that the
    // proxy is configured with.
    const isBeside = anyPort && isConfigured && client === '127.0.0.1' && shellServers.length > 1;
    const listens =
      known ?? (isBeside || answersOn(container, { ...behaviour, anyPort }, port, around.wire, isConfigured));
    return listens ? { behaviour, site, assumed: anyPort || undefined, isSure: known ?? !anyPort } : undefined;
  };
  const main = mainProcessOf(container);
  if (main.kind === 'server') return listening(main.behaviour, container.shellServer);
  const all = shellServers.flatMap((server) => listening(server.behaviour, server) ?? []);
  return all.findLast(({ isSure }) => isSure) ?? all.at(-1);
}
