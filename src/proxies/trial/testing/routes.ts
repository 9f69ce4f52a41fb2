// Deploys a stack with a service `proxy`, and describes what that proxy does with the requests of its own routes.
import '../../../imitations/guests/install';
import type { ProxyRoute, ProxyVisit } from '../../../simulation/daemon/proxy-routes';
import { watchProxy } from '../../../simulation/daemon/proxy-routes';
import { useShellLibrary } from '../../../simulation/engine/listeners/shell-library';
import { httpRequest } from '../../../simulation/unix';
import { CopyView } from '../../../trials/connections/copy-view';
import type { Services } from '../../../trials/connections/testing/stacks';
import { openSwarm } from '../../../trials/connections/testing/stacks';

useShellLibrary();

const client = '203.0.113.1';

function visitText(route: ProxyRoute, visit: ProxyVisit, copy: CopyView): string {
  const calls = visit.calls.map(({ purpose, address = '', server, path, outcome }) => {
    const result = outcome.kind === 'answer' ? outcome.status : outcome.kind;
    return `${purpose} ${copy.ownerOf(address) ?? server.host}${path} ${result}`;
  });
  return [
    visit.route && visit.route.id !== route.id ? `taken by ${visit.route.name}` : [],
    visit.tied?.length ? 'tied' : [],
    [...visit.guards],
    calls.length > 0 ? calls : visit.end,
    [...visit.unknown].map((setting) => `unknown ${setting}`),
  ]
    .flat()
    .join(', ');
}

export async function openProxy(services: Services) {
  const { trial, deploy } = await openSwarm();
  await deploy(services);

  const container = () => new CopyView(trial).tasksOf('s_proxy')[0]!.container;
  const send = (port: number, request: ReturnType<typeof httpRequest>) =>
    container().home!.answer(container(), port, { ...request, client }, []);

  function routes(): readonly ProxyRoute[] {
    // A proxy starts at its first connection.
    send(80, httpRequest('/', { isHandshake: true }));
    return (container().site ?? container().server)!.routes!();
  }

  function describe(route: ProxyRoute): string {
    const { dropped, requests, unknown } = route;
    if (dropped) return `dropped: ${dropped.reason === 'error' ? dropped.error : dropped.reason}`;
    if (!requests[0]) return `no request: ${unknown}`;

    const { port, isTls, method, host, path, headers } = requests[0];
    const tls = isTls ? { name: host } : undefined;
    const request = httpRequest(path, { method, headers: { ...headers, host }, isPlain: !isTls, tls });
    const [, visit] = watchProxy(() => send(port, request));
    return visit ? visitText(route, visit, new CopyView(trial)) : 'refused';
  }

  return {
    trial,
    routes,
    /** Deploys the stack again, with some services replaced or added. */
    change: (changed: Services) => deploy({ ...services, ...changed }),
    /** Sends the first request of each route, and returns a line about it by the route's name. */
    tryAll: () => Object.fromEntries(routes().map((route) => [route.name, describe(route)])),
    /** Sends an ordinary request to port 80, and returns its status. */
    statusOf(host: string, path = '/') {
      const outcome = send(80, httpRequest(path, { headers: { host } }));
      return outcome.kind === 'answer' ? outcome.status : outcome.kind;
    },
  };
}
