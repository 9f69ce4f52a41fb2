import type { Service, Task } from '../../../api';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import type { FindProgram } from '../../../terminal/shell/guesses';
import type { ShellMachine } from '../../../terminal/shell/machine';
import { waitFor } from '../../../terminal/shell/wait-for';
import type { ShellOutside } from '../../../terminal/tools/own-machine';
import { withAddresses } from '../pages/placeholders';
import { client, typedVariable } from '../pages/typed-lines';
import { watches } from './pace';
import { pauseAfter, untilFollowed, untilMissed } from './pauses';
import { withTypedInput } from './typed-input';

/** Milliseconds that a reader waits at most for tasks. */
const longest = 60_000;
/** Milliseconds after a change in which a new database has made its files. */
const untilServing = 30_000;
/** Milliseconds after a change in which containers have ended, so that their volumes and networks are free. */
const untilRemoved = 20_000;
const removal = /^docker (?:network|system|volume) (?:prune|remove|rm)\b/;
const ending = /^docker (?:container )?(?:kill|rm|stop) /;
const between = 500;
const looking = /^(?:docker\S*|ab|curl|iptables|nsenter|service|systemctl|timeout|wget) /;
/** A look at a folder of the machine that containers may write to. */
const readsData = /^(?:cat|ls|tail|tree) (?:-\S+ )*\/(?:data|mnt|opt|srv|var\/lib)\b/;
const entersVolume = /(?:\bcd|>) *\/var\/lib\/docker\/volumes\//;
/** `timeout` may hide requests, and its time mustn't pass while they wait. */
const request = /^(?:ab|curl|timeout|wget)$/;
/** Commands that show how far a service has come. */
const showsProgress = /^docker (?:service|stack) (?:inspect|list|ls|ps|services)\b/;
/** A real script may have no first line either, and the waits would hide its races. */
const note =
  "# This file has no #! line, so commands wait for the swarm as a reader does. With #!/bin/bash they don't\n";

/** A page that ends a container, lists the services, and looks again: its first list is to show the missing task. */
const showsGap =
  /docker (?:container )?(?:kill|rm|stop) .*\n(?:[ \t]*(?:#.*)?\n)*[ \t]*(?:sudo )?docker service ls\b.*\n(?:[ \t]*(?:#.*|sleep .*)?\n)*[ \t]*(?:sudo )?docker service (?:ls|ps)\b/;

/** Whether a command runs a file that begins with `#!`. */
function startsScript({ argv: [name = '', file = ''], cwd, fs }: Process): boolean {
  const path = /^(?:ba)?sh$/.test(name) ? file : name.includes('/') ? name : '';
  return /^[^-]/.test(path) && /^#!.*sh\b/.test(fs.read(normalizePath(path, cwd)) ?? '');
}

/** Whether a task is about to run or to end. One that finds no node stays as it is. */
const isUnderWay = ({ DesiredState, Status: { State, Err } }: Task): boolean =>
  DesiredState === 'running' || DesiredState === 'complete'
    ? /^(?:new|pending|assigned|accepted|preparing|ready|starting)$/.test(State) && !Err
    : DesiredState !== 'ready' && State === 'running';

/** Whether an update is under way whose pauses are too short for a reader to type a command in. */
const isUpdatingBriskly = ({ Spec, UpdateStatus }: Service): boolean =>
  UpdateStatus?.State === 'updating' && (Spec.UpdateConfig?.Delay ?? 0) <= untilFollowed * 1e6;

/**
 * The pace of a person who types the commands of a page: after one that changes the swarm, the next one that looks at it comes when the
 * swarm has followed. Time that has passed meanwhile counts. `rested` is called after each wait, and `say` after the first one that took time.
 * A script that the page calls gets its programs from `unpaced`, and doesn't wait.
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
  /** The change that a request has waited for. Later requests go at once. */
  let awaited: number | undefined;
  let next: { readonly earliest: number; readonly latest: number } | undefined;
  async function rest({ argv, env }: Process, { earliest, latest }: NonNullable<typeof next>): Promise<void> {
    if (clock.now() < earliest) await clock.sleep(earliest - clock.now());
    const isBusy = async (host: string | undefined): Promise<boolean> => {
      const { nodes, services, tasks } = machine.engine(host);
      // A new leader doesn't know yet which nodes are there.
      const states = new Map((await nodes.list()).map(({ ID, Status }) => [ID, Status.State]));
      if ([...states.values()].includes('unknown')) return true;
      if ((await services.list()).some(isUpdatingBriskly)) return true;
      // A task that fails its health check meanwhile gets a successor, whose container the reader looks at.
      const isAwaited = (task: Task) =>
        isUnderWay(task) || (task.DesiredState === 'ready' && clock.now() > earliest + untilRemoved);
      // The tasks of a node that is down stay as it reported them last.
      return (await tasks.list()).some((task) => isAwaited(task) && states.get(task.NodeID ?? '') !== 'down');
    };
    // Workers don't know the tasks, and a machine may be off.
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
    // A reader who looks at the balancing has given all replicas their time.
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
  /** Whether a loop or `watch` repeats a command to see a change happen. Its other commands need the tasks of a new service. */
  async function followsChange({ argv, env }: Process): Promise<boolean> {
    const typed = changed === undefined ? 0 : changed + untilFollowed;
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
      if (watches(process, changed) && pauseAfter(line) === undefined)
        return yield* finish(withTypedInput(withAddresses(program, page), page), process);
      const words = `${line} ${process.env.get(typedVariable) ?? ''}`.split(/\s/);
      const isScript = startsScript(process);
      const isClient = client.test(process.argv[0]!);
      if (
        changed !== undefined &&
        (isClient ||
          readsData.test(line) ||
          (/^docker.* (?:exec|run (?:.* )?-(?:it|ti)) /.test(line) && words.some((word) => client.test(word))))
      )
        next = { earliest: changed + untilServing, latest: changed + longest };
      else if (changed !== undefined && removal.test(line))
        next = { earliest: changed + untilRemoved, latest: changed + longest };
      else if (changed !== undefined && changed !== awaited && request.test(process.argv[0]!)) {
        awaited = changed;
        if (clock.now() < changed + longest) next ??= { earliest: changed, latest: changed + longest };
      }
      // A reader looks again when the first health check is done.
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
      // A container of docker:dind is a machine.
      const machines = /^docker(?: container|[ -]compose(?: -\S+ \S+)*)? (?:kill|rm|start|stop) /.test(line)
        ? yield* waitFor(machinesOn())
        : undefined;
      const status = yield* finish(
        withTypedInput(withAddresses(program, page), page),
        isScript ? derive(process, { ownProgram: unpaced }) : process,
      );
      const isSwitched = machines !== undefined && machines !== (yield* waitFor(machinesOn()));
      const pause = isSwitched ? untilMissed : isScript ? untilFollowed : pauseAfter(line);
      if (pause !== undefined) follow(pause);
      // The shell's own commands and redirections have no pace, so the reader waits here for them.
      if (next && /^docker (?:service create|stack deploy) /.test(line) && entersVolume.test(page()))
        yield* waitFor(rest(process, next).then(() => machine.sync?.()));
      return status;
    };
  return { paced, disturbed: (what) => follow(what === 'machine' ? untilMissed : untilFollowed) };
}
