import type { EngineClient } from '../../client/engine-client';
import { DiskReader, randomName } from '../../client/user-files/disk-watch';
import { serverPorts, storagePorts } from '../../formats/machine-servers';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Process } from '../../simulation/unix';
import type { Outside } from '../../simulation/unix/outside';
import { httpRequest, tlsHello } from '../../simulation/unix/programs/http/http';
import { engineHttpOutcome } from '../../terminal/shell/ask-engine';
import { hasAddress, isOn, isSimulated } from '../../terminal/shell/engines';
import type { ShellGuesses } from '../../terminal/shell/guesses';
import type { ShellMachine } from '../../terminal/shell/machine';
import { waitFor } from '../../terminal/shell/wait-for';
import { engineListenAddresses } from '../shell-tools/engine-start';
import { checkServerCertificates } from '../shell-tools/openssl/trust';
import { bridgesOf } from './bridges';
import { kernelOf } from './kernel';
import { listenersOf } from './listeners';
import { isInternetAddress, isLinkCut, isOwnAddress, machineAt } from './neighbours';
import { outsideDns } from './outside-dns';
import { outsideHttp } from './outside-http';

/** Returns true if an address belongs to one of the machine's bridges or to a container on one. */
async function isNear(client: EngineClient, address: string): Promise<boolean> {
  return (await bridgesOf(client).catch(() => [])).some(
    ({ address: own, endpoints }) =>
      stripPrefixLength(own) === address || endpoints.some((one) => one.address === address),
  );
}

/** Matches Git hosting sites, which scripts connect to with SSH but which aren't machines of the swarm. */
const site = /(?:^|\.)(?:github|gitlab|bitbucket)\.(?:com|org)$/i;

/**
 * Returns the network that `curl`, `dig` and similar tools on a machine use: a simulated cluster with its small
 * internet, or the real network. `sync` first copies changes in shared folders into the simulation, for the servers
 * that serve them.
 */
export function shellNetwork(
  folder: string,
  engine: (process: Process) => EngineClient,
  guesses: ShellGuesses,
  shellMachine: ShellMachine,
): Outside {
  const { ignoresDomains, meet } = guesses;
  const { clock, sync } = shellMachine;
  const shell = randomName();
  const readers = new Map<string, DiskReader>();
  const standsIn = async (process: Process, address: string) => guesses.hostFor?.(process, address);
  return {
    folder,
    ...outsideDns(engine, guesses, shellMachine),
    ...outsideHttp(engine, guesses, shellMachine),
    *echo(process, address) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('reaches the machines of simulated swarms; this engine is a real one: use docker exec');
      if (isOwnAddress(address)) return 64;
      const machine = (yield* waitFor(client.lab.nodes())).find((node) => hasAddress(node, address));
      if (machine) return isOn(machine) && !(yield* waitFor(isLinkCut(client, process, machine))) ? 64 : 'silence';
      if (yield* waitFor(isNear(client, address))) return 64;
      if (yield* waitFor(standsIn(process, address))) return 64;
      const { mode } = yield* waitFor(client.lab.upstream());
      return mode === 'on' && !/^(10|172|192\.168)\./.test(address) ? 55 : 'silence';
    },
    *handshake(process, address, { host, port }, authorities) {
      if (isInternetAddress(address) || !(yield* waitFor(isSimulated(engine(process))))) return undefined;
      const hello = httpRequest('/', { method: tlsHello, headers: { host } });
      const outcome = yield* this.http(process, address, port, hello);
      return outcome.kind === 'answer' ? checkServerCertificates(process, outcome.body, host, authorities) : undefined;
    },
    *socket(process, socket, request) {
      if (!/\/docker\.sock$/.test(socket)) return { kind: 'refused', hops: [] };
      return yield* engineHttpOutcome(engine(process), request, clock, process.stdout);
    },
    *machine(process, host, isAsking) {
      const client = engine(process);
      const at = (name: string) => waitFor(machineAt(client, name, process.hostname, ignoresDomains));
      const manager = guesses.managerAt?.(host);
      const known = (yield* at(host)) ?? (manager === undefined ? undefined : yield* at(manager));
      // With an unset variable, `ssh $MANAGER docker ps` names a host `docker`. Don't create a machine for a program's
      // name.
      if (
        known ||
        isAsking ||
        !meet ||
        process.hasTool(host) ||
        // Create no machine for a placeholder such as `YOUR_IP`. A name such as `vm_201` is accepted.
        !(/^[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?$/i.test(host) || /^[a-z][a-z_\d-]*\d$/.test(host)) ||
        site.test(host)
      )
        return known;
      return yield* at((yield* waitFor(meet(host))) ?? host);
    },
    *bridges(process) {
      const client = engine(process);
      return (yield* waitFor(isSimulated(client)))
        ? yield* waitFor(bridgesOf(client, yield* waitFor(client.lab.interfaces())))
        : [];
    },
    *kernel(process) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('shows the machines of simulated swarms; this engine is a real one');
      return yield* waitFor(kernelOf(client));
    },
    *store(process, machine, written) {
      const client = engine(process);
      if (Object.keys(written).length > 0 && (yield* waitFor(isSimulated(client))))
        yield* waitFor(client.lab.storeFiles(machine, written, shell));
      // Sync the files, because the shell's own machine may share a folder with the machine that was written to.
      if (sync) yield* waitFor(sync());
    },
    *written(process, machine, isFirst) {
      if (sync) yield* waitFor(sync());
      const reader = (!isFirst && readers.get(machine)) || new DiskReader();
      readers.set(machine, reader);
      return yield* waitFor(reader.read(engine(process).lab, machine, shell));
    },
    *listeners(process) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('shows the machines of simulated swarms; this engine is a real one');
      const own = [...serverPorts(process.fs), ...storagePorts(process.fs)].map(
        ({ name, port }) => ({ protocol: 'tcp', address: '0.0.0.0', port, by: { pid: 905, name } }) as const,
      );
      return [...(yield* waitFor(listenersOf(client, engineListenAddresses(process)))), ...own];
    },
  };
}
