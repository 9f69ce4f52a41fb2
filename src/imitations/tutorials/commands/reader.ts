import type { Service, Task } from '../../../api';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import type { FindProgram } from '../../../terminal/shell/guesses';
import type { ShellMachine } from '../../../terminal/shell/machine';
import type { ShellOutside } from '../../../terminal/shell/outside';
import { waitFor } from '../../../terminal/shell/wait-for';
import { withAddresses } from '../pages/placeholders';
import { databaseClientName, typedVariable } from '../pages/typed-lines';
import { wasInBackgroundBefore } from './pace';
import { nodeDownPause, pauseAfter, settlePause } from './pauses';
import { withTypedInput } from './typed-input';

/** The longest time that a reader waits for tasks, in milliseconds. */
const longest = 60_000;
/** The milliseconds that a new database needs after a change to create its files. */
const untilServing = 30_000;
/** The milliseconds that containers need after a change to exit and free their volumes and networks. */
const untilRemoved = 20_000;
const removal = /^docker (?:network|system|volume) (?:prune|remove|rm)\b/;
const ending = /^docker (?:container )?(?:kill|rm|stop) /;
const between = 500;
const looking = /^(?:docker\S*|ab|curl|iptables|nsenter|service|systemctl|timeout|wget) /;
/** Matches a command that reads a host folder that containers may write to. */
const readsData = /^(?:cat|ls|tail|tree) (?:-\S+ )*\/(?:data|mnt|opt|srv|var\/lib)\b/;
const entersVolume = /(?:\bcd|>) *\/var\/lib\/docker\/volumes\//;
/**
 * Commands that send HTTP requests. `timeout` counts because it may wrap one, and waiting for the swarm mustn't use up
 * its time limit.
 */
const request = /^(?:ab|curl|timeout|wget)$/;
/** Matches commands that show a service's progress. */
const showsProgress = /^docker (?:service|stack) (?:inspect|list|ls|ps|services)\b/;
/**
 * The note that says that commands wait for the swarm. A real script may also lack a `#!` line, and waiting would hide
 * its race conditions.
 */
const note =
  "# This file has no #! line, so commands wait for the swarm as a reader does. With #!/bin/bash they don't\n";

/**
 * Matches a tutorial that stops a container and then lists services twice. The first list is meant to show the missing
 * task.
 */
const showsGap =
  /docker (?:container )?(?:kill|rm|stop) .*\n(?:[ \t]*(?:#.*)?\n)*[ \t]*(?:sudo )?docker service ls\b.*\n(?:[ \t]*(?:#.*|sleep .*)?\n)*[ \t]*(?:sudo )?docker service (?:ls|ps)\b/;

/** Returns true if a command runs a shell script that starts with `#!`. */
function startsScript({ argv: [name = '', file = ''], cwd, fs }: Process): boolean {
  const path = /^(?:ba)?sh$/.test(name) ? file : name.includes('/') ? name : '';
  return /^[^-]/.test(path) && /^#!.*sh\b/.test(fs.read(normalizePath(path, cwd)) ?? '');
}

/** Returns true if a task is about to start or stop. A task that can't be scheduled doesn't count. */
const isUnderWay = ({ DesiredState, Status: { State, Err } }: Task): boolean =>
  DesiredState === 'running' || DesiredState === 'complete'
    ? /^(?:new|pending|assigned|accepted|preparing|ready|starting)$/.test(State) && !Err
    : DesiredState !== 'ready' && State === 'running';

/** Returns true if a service is updating with delays too short for a reader to type a command in between. */
const isUpdatingBriskly = ({ Spec, UpdateStatus }: Service): boolean =>
  UpdateStatus?.State === 'updating' && (Spec.UpdateConfig?.Delay ?? 0) <= settlePause * 1e6;

/**
 * Imitates the pace of a person typing a tutorial's commands: after a change to the swarm, the next command that looks
 * at it waits until the swarm has settled. Time that has already passed counts. `rested` is called after each wait, and
 * `say` after the first one that took time. A script that the tutorial calls gets its programs from `unpaced` and
 * doesn't wait.
 */
export function atReadersPace(
  machine: ShellMachine,
  rested: () => void,
  say: (text: string) => void,
  page: () => string,
): Pick<ShellOutside, 'disturbed'> & { paced(program: Program, unpaced: FindProgram): Program } {
  const { clock } = machine;
  let isTold = false;
  let changed: number | undefined;
  let lastLine = '';
  /**
   * The time of the last swarm change that an HTTP request has waited for. Later requests don't wait for that change
   * again.
   */
  let awaited: number | undefined;
  let next: { readonly earliest: number; readonly latest: number } | undefined;
  async function rest({ argv, env }: Process, { earliest, latest }: NonNullable<typeof next>): Promise<void> {
    if (clock.now() < earliest) await clock.sleep(earliest - clock.now());
    const isBusy = async (host: string | undefined): Promise<boolean> => {
      const { nodes, services, tasks } = machine.engine(host);
      // Keep waiting while a node's state is unknown, as it is right after a new leader is elected.
      const states = new Map((await nodes.list()).map(({ ID, Status }) => [ID, Status.State]));
      if ([...states.values()].includes('unknown')) return true;
      if ((await services.list()).some(isUpdatingBriskly)) return true;
      // If a task fails its health check during the wait, also wait for its replacement, whose container the reader
      // will look at.
      const isAwaited = (task: Task) =>
        isUnderWay(task) || (task.DesiredState === 'ready' && clock.now() > earliest + untilRemoved);
      // Ignore the tasks of a node that is down: they keep their last reported state.
      return (await tasks.list()).some((task) => isAwaited(task) && states.get(task.NodeID ?? '') !== 'down');
    };
    // Finds a running manager to ask instead, because workers can't list tasks and this machine may be off.
    const askManager = async (): Promise<boolean> => {
      const all = await machine.engine(undefined).lab.nodes();
      for (const { Hostname } of all.filter(({ ID, power }) => ID !== undefined && power === 'on')) {
        const host = `tcp://${Hostname}:2375`;
        if ((await machine.engine(host).system.info()).Swarm.ControlAvailable) return isBusy(host);
      }
      return false;
    };
    while (
      clock.now() < latest &&
      (await isBusy(env.get('DOCKER_HOST'))
        .catch(askManager)
        .catch(() => false))
    )
      await clock.sleep(between);
    // Before a request, wait for all replicas to start, as a reader who tests load balancing would.
    const { lab } = machine.engine(undefined);
    const isStarting = async () => (await lab.containers().catch(() => [])).some((one) => one.isStarting);
    while (request.test(argv[0]!) && clock.now() < latest && (await isStarting())) await clock.sleep(between);
  }
  const machinesOn = async (): Promise<number> =>
    (
      await machine
        .engine(undefined)
        .lab.nodes()
        .catch(() => [])
    ).filter(({ power }) => power === 'on').length;
  /**
   * Returns true if a command that a loop or `watch` repeats is there to observe a change, and so mustn't wait for its
   * end. Other repeated commands do wait, because they need a new service's tasks.
   */
  async function followsChange({ argv, env }: Process): Promise<boolean> {
    const typed = changed === undefined ? 0 : changed + settlePause;
    if (clock.now() < typed) await clock.sleep(typed - clock.now());
    if (showsProgress.test(argv.join(' '))) return true;
    if (!request.test(argv[0]!)) return false;
    const services = await machine.engine(env.get('DOCKER_HOST')).services.list();
    return services.some(({ UpdateStatus }) => /^(?:updating|rollback_started)$/.test(UpdateStatus?.State ?? ''));
  }
  const follow = (pause: number): void => {
    changed = clock.now();
    next = { earliest: changed + pause, latest: changed + longest };
  };
  const paced = (program: Program, unpaced: FindProgram): Program =>
    function* (process): Run {
      const line = process.argv.join(' ');
      if (wasInBackgroundBefore(process, changed) && pauseAfter(line) === undefined)
        return yield* finish(withTypedInput(withAddresses(program, page), page), process);
      const words = `${line} ${process.env.get(typedVariable) ?? ''}`.split(/\s/);
      const isScript = startsScript(process);
      const isClient = databaseClientName.test(process.argv[0]!);
      if (
        changed !== undefined &&
        (isClient ||
          readsData.test(line) ||
          (/^docker.* (?:exec|run (?:.* )?-(?:it|ti)) /.test(line) &&
            words.some((word) => databaseClientName.test(word))))
      )
        next = { earliest: changed + untilServing, latest: changed + longest };
      else if (changed !== undefined && removal.test(line))
        next = { earliest: changed + untilRemoved, latest: changed + longest };
      else if (changed !== undefined && changed !== awaited && request.test(process.argv[0]!)) {
        awaited = changed;
        if (clock.now() < changed + longest) next ??= { earliest: changed, latest: changed + longest };
      }
      // Delay a repeated status command until the first health check has finished, as a reader would.
      if (line === lastLine && /^docker (?:container )?(?:inspect|ls|ps)\b/.test(line) && /health/i.test(page()))
        next = { earliest: clock.now() + untilServing, latest: clock.now() + longest };
      const due = isClient || isScript || looking.test(line) || readsData.test(line) ? next : undefined;
      const before = clock.now();
      const isEarly = /^docker service ls\b/.test(line) && ending.test(lastLine) && showsGap.test(page());
      lastLine = line;
      if (due && isEarly) yield* waitFor(clock.sleep(2 * between));
      else if (due && !(process.isPolling && (yield* waitFor(followsChange(process).catch(() => false))))) {
        yield* waitFor(rest(process, due));
        if (machine.sync && readsData.test(line)) yield* waitFor(machine.sync());
        if (next === due) next = undefined;
        rested();
      }
      if (due && !isEarly && !isTold && clock.now() > before) {
        isTold = true;
        say(note);
      }
      // Stopping or starting a docker:dind container switches a machine off or on.
      const machines = /^docker(?: container|[ -]compose(?: -\S+ \S+)*)? (?:kill|rm|start|stop) /.test(line)
        ? yield* waitFor(machinesOn())
        : undefined;
      const status = yield* finish(
        withTypedInput(withAddresses(program, page), page),
        isScript ? derive(process, { ownProgram: unpaced }) : process,
      );
      const isSwitched = machines !== undefined && machines !== (yield* waitFor(machinesOn()));
      const pause = isSwitched ? nodeDownPause : isScript ? settlePause : pauseAfter(line);
      if (pause !== undefined) follow(pause);
      // Shell builtins and redirections can't be delayed, so wait now if the tutorial uses them on a volume's folder.
      if (next && /^docker (?:service create|stack deploy) /.test(line) && entersVolume.test(page()))
        yield* waitFor(rest(process, next).then(() => machine.sync?.()));
      return status;
    };
  return { paced, disturbed: (what) => follow(what === 'machine' ? nodeDownPause : settlePause) };
}
