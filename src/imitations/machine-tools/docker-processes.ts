import type { LabProcess } from '../../api';
import { reloadMark } from '../../formats/paths';
import { settingsFile } from '../../simulation/daemon/engine-settings';
import type { Process, Program } from '../../simulation/unix';
import { ProcessTable } from '../../simulation/unix';
import { enginePid } from '../../simulation/unix/programs/network/listeners';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { bootTime } from '../../terminal/shell/descriptors';
import { hasHostname } from '../../terminal/shell/engines';
import { waitFor } from '../../terminal/shell/wait-for';
import { daemonJsonError } from '../shell-tools/daemon-json';
import { engineCommand, engineStartError, validateDaemonConfig } from '../shell-tools/engine-start';
import { storeWrittenFiles } from '../shell-tools/login';
import { labOf, outsideOf, ownMachine, switchEngine } from '../shell-tools/own-machine';

export const dockerd = {
  pid: enginePid,
  parent: 1,
  user: 'root',
};

/**
 * Sends a signal to the machine's Docker engine. If the engine exits, systemd restarts it, except on VirtualBox
 * machines.
 */
export function* signalEngine(process: Process, number: number): Run<void> {
  const own = yield* ownMachine(process);
  if (own?.power === 'on' && number === 1 && daemonJsonError(process.fs.read(settingsFile) ?? '') === undefined) {
    yield* storeWrittenFiles(process, process.hostname);
    yield* waitFor(labOf(process).storeFiles(process.hostname, { [reloadMark]: '' }));
  }
  if (own?.power !== 'on' || ![2, 3, 6, 9, 11, 15].includes(number)) return;
  const end = number === 2 || number === 15 ? 'stopped' : 'killed';
  yield* switchEngine(process, own.hasNat || (yield* engineStartError(process)) ? [end] : [end, 'on']);
}

/** Imitates `dockerd --version` and `--validate`. It starts no engine: only the machine's service does. */
export const engineProgram: Program = function* (process) {
  const { argv, stderr } = process;
  if (argv.includes('--version') || argv.includes('-v'))
    return yield* call(derive(process, { argv: ['docker', '--version'] }));
  if (argv.includes('--validate')) return validateDaemonConfig(process);
  if (!argv.includes('--help') && (yield* ownMachine(process))?.power === 'on')
    stderr(
      `failed to start daemon, ensure docker is not running or delete /var/run/docker.pid: process with PID ${dockerd.pid} is still running\n`,
    );
  else
    stderr(
      'dockerd: only --version and --validate are simulated: systemctl start docker starts the engine, and checks its settings\n',
    );
  return 1;
};

/** Wraps a program that lists or signals processes, so that it also sees the engine and its containers' processes. */
export const withDockerProcesses = (program: Program): Program =>
  function* (process) {
    const { hostname, processes } = process;
    const own = yield* ownMachine(process);
    const init = { ...processes.get(1)!, started: bootTime(process) };
    const ofContainers = own ? yield* waitFor(labOf(process).processes(hostname)) : [];
    const ofEngine: readonly LabProcess[] =
      own?.power === 'off' ? [] : [{ ...dockerd, argv: engineCommand(process), started: init.started }];
    const table = new ProcessTable(init, processes.ofTerminal + 1);
    const given = new Map<number, number>();
    for (const one of [...ofContainers, ...ofEngine])
      table.add({ ...one, signal: (number) => given.set(one.pid, number), vanish: () => {} });
    const isHere = (name = hostname) => name === hostname || !own || hasHostname(own, name);
    for (const one of processes.list())
      if (one.far && isHere(one.far.machine)) table.add({ ...one, argv: one.far.argv });
      else if (isHere(one.machine)) table.add(one.pid === 1 ? init : one);
    const status = yield* finish(program, derive(process, { processes: table }));
    for (const [pid, number] of given) {
      if (number === 19) throw new Error("the simulation can't freeze a process: use docker pause");
      if (pid === dockerd.pid) yield* signalEngine(process, number);
      else {
        // Ignores errors, because an earlier signal may have ended the process.
        yield* waitFor(
          labOf(process)
            .signal(hostname, pid, number)
            .catch(() => {}),
        );
        if (!given.has(dockerd.pid)) outsideOf(process).disturbed('container');
      }
    }
    return status;
  };
