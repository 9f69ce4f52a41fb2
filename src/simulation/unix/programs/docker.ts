import type { EngineLookup } from '../../../api';
import type { Process, Program } from '../process';
import { namedEngine, ownEnginePort } from '../remote-commands';
import type { Run } from '../run-command';
import { finish } from '../run-command';
import { nameServerOf, resolveHostAddresses } from './dns/dns-client';
import { httpRequest } from './http/http';

/** Resolves an engine's TCP address on the container's own networks. */
function* wayTo(process: Process, host: string, port: number): Run<EngineLookup> {
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined) {
    const lookup = `lookup ${host} on ${nameServerOf(process)}:53: no such host`;
    return { host, failure: `error during connect: Head "http://${host}:${port}/_ping": dial tcp: ${lookup}` };
  }
  const outcome = process.http(address, port, httpRequest('/_ping', { isProbe: true }));
  return outcome.kind === 'answer' && outcome.proxy
    ? { proxy: outcome.proxy }
    : { address: `tcp://${address}:${port}` };
}

function* overTcp(process: Process, engine: Program, host: string, port: number): Run<number> {
  const way = yield* wayTo(process, host, port);
  return yield* finish(process.engineAt?.(way) ?? engine, process);
}

/** Runs `docker` in a container. If the container can reach an engine, the command runs outside the simulation. */
export const docker: Program = (process) => {
  const { engine } = process;
  const named = namedEngine(process) ?? '';
  const [, host, port = 2375] = /^(?:tcp:\/\/)?([\w.-]+)(?::(\d+))?\/?$/.exec(named) ?? [];
  if (engine)
    return host === undefined || ownEnginePort.test(named)
      ? engine(process)
      : overTcp(process, engine, host, Number(port));
  // A container that runs its own `dockerd` answers its health checks itself.
  const inner = process.hasTool('dockerd') ? process.serverFor?.(process.argv, false) : undefined;
  if (inner) return inner(process);
  if (/^(?:-v|--version)$/.test(process.argv[1] ?? '')) {
    process.stdout('Docker version 28.2.2, build e6534b4\n');
    return 0;
  }
  process.stderr('Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n');
  return 1;
};
