import type { ServerName } from '../daemon/images/definition';
import type { Process } from '../unix';
import type { HttpServer } from './common/http';
import { Consul } from './proxies/consul/consul';
import { FlowProxy } from './proxies/docker-flow/proxy';
import { RegistryServer } from './servers/registry/registry';

export type { HttpReply, HttpServer } from './common/http';

/** Starts a server of the catalogue in a container's first process, or lets it go on with what it knew. */
export function startServer(name: ServerName, process: Process, known?: unknown): HttpServer {
  if (name === 'registry') return new RegistryServer(process);
  return name === 'consul' ? new Consul(process, known) : new FlowProxy(process, known);
}
