import type { Process, Program } from '../../simulation/unix';
import { ofMachineMark } from '../../simulation/unix/gnu';
import { enginePid } from '../../simulation/unix/programs/network/listeners';
import { machineLinks } from '../../simulation/unix/programs/network/machine-links';
import type { Run } from '../../simulation/unix/run-command';
import { derive, finish } from '../../simulation/unix/run-command';
import { withPipeAt } from '../../terminal/shell/descriptors';
import { engineCommand } from './engine-start';
import { inContainer, ipvsTable } from './namespaces';
import { ownMachine } from './own-machine';

/** Matches the `/proc/PID` files that look the same from the machine as from inside the process's container. */
const ofProcess = /^\/proc\/(\d+)\/(?:root(\/.*)?|(cmdline|comm|environ|mounts))$/;

const ofBalancer = '/proc/net/ip_vs';

/**
 * Wraps a program so that it runs inside a container when it reads the `/proc` files of that container's main process.
 */
export const withProcessFiles =
  (program: Program): Program =>
  (process) => {
    const [name = '', ...words] = process.argv;
    if (!/^(?:cat|ls|strings)$/.test(name)) return program(process);
    const file = words.find((word) => /^\/sys\/class\/net\/eth\d\/address$/.test(word));
    if (file) return withAddress(file, program, process);
    if (words.includes(ofBalancer)) return withBalancer(program, process);
    const numbers = new Set(words.flatMap((word) => (word.startsWith('-') ? [] : [ofProcess.exec(word)?.[1]])));
    const [pid] = numbers;
    return pid === undefined || numbers.size > 1 ? program(process) : reading(Number(pid), program, process);
  };

/** Runs a program that reads an interface's MAC address from `/sys/class/net`. */
function* withAddress(file: string, program: Program, process: Process): Run {
  const own = yield* ownMachine(process);
  const link =
    own && machineLinks(own.Address, [], own.hasNat ?? false).find((one) => file.includes(one.interfaceName));
  return yield* finish(
    program,
    link ? derive(process, { fs: withPipeAt(process.fs, file, `${link.macAddress}\n`) }) : process,
  );
}

/** Runs a program that reads `/proc/net/ip_vs`. The file exists only on swarm nodes, which load the IPVS module. */
function* withBalancer(program: Program, process: Process): Run {
  if (!(yield* ownMachine(process))?.ID) return yield* finish(program, process);
  return yield* finish(program, derive(process, { fs: withPipeAt(process.fs, ofBalancer, yield* ipvsTable(process)) }));
}

function* reading(pid: number, program: Program, process: Process): Run {
  const file = `/proc/${pid}/cmdline`;
  if (pid === enginePid && process.argv.includes(file) && (yield* ownMachine(process))?.power === 'on') {
    const fs = withPipeAt(process.fs, file, `${engineCommand(process).join('\0')}\0`);
    return yield* finish(program, derive(process, { fs }));
  }
  const { namespaces } = yield* process.outside!.kernel(process);
  const container = namespaces.find((one) => one.kind === 'container' && one.pid === pid);
  if (container?.kind !== 'container') return yield* finish(program, process);
  const argv = process.argv.map((word) =>
    word.replace(ofProcess, (_, __, path = '/', file?: string) => (file ? `/proc/1/${file}` : path)),
  );
  return yield* inContainer(process, container, ['-e', ofMachineMark], argv);
}
