import http from 'node:http';
import type { Dialler } from '../dial-transport';
import { DialTransport } from '../dial-transport';
import { dial } from './dial';
import { parseHost, redactedHost } from './endpoint';

/**
 * A plain HTTP transport over a unix socket, named pipe or TCP port, for Swarmscope's own sockets. It uses only Node's
 * modules. For real engines, see `realEngine`.
 */
export class HttpTransport extends DialTransport {
  constructor(host: string, label = redactedHost(host)) {
    super(label, httpDialler(host));
  }
}

function httpDialler(host: string): Dialler {
  const to = parseHost({ host });
  if (to.kind === 'ssh' || (to.kind === 'tcp' && to.secure)) {
    throw new Error(`${redactedHost(host)}: give unix:///path/docker.sock or tcp://HOST:PORT`);
  }
  const agent = new http.Agent({ keepAlive: true });
  return { address: redactedHost(host), dial: (request) => dial(to, agent, request), close: () => agent.destroy() };
}
