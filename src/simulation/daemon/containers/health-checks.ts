import type { Micros } from '../../runtime';
import type { Program } from '../../unix';
import { noInput, Running } from '../../unix';
import { connect } from '../../unix/programs/network/connection';
import type { LocalEvent } from '../events/event-log';
import type { Container } from './container';
import type { ContainerContext } from './context';
import type { HealthHost, ProbeResult, StoredHealth } from './health';
import { HealthMonitor, healthPlan } from './health';
import { withTimePlaceholders } from './logs/check-log';
import type { Chunk } from './logs/log-buffer';
import type { ProbeNotes, ProcessHost } from './processes/container-process';
import { ContainerProcess } from './processes/container-process';
import { commandText } from './processes/execs';
import { isInHighSlot, programOf, runsUnknownProgram } from './processes/main-process';
import { workMeters } from './processes/work-meter';

const nothingToStop = () => {};

/** Starts the health checks for one run of a container, if it has any. `emit` emits a container event. */
export function watchHealth(
  container: Container,
  context: ContainerContext,
  host: ProcessHost,
  emit: (container: Container, action: string) => void,
  stored?: StoredHealth,
): void {
  const plan = healthPlan(
    container.given.Healthcheck,
    container.definition.healthcheck,
    context.profile.healthStartInterval,
  );
  if (!plan) {
    container.health = undefined;
    return;
  }
  const { sim } = context;
  const monitored: HealthHost = {
    get now() {
      return sim.now;
    },
    after: (delay, run) =>
      context.after(delay, () => {
        if (!workMeters.get(sim)?.isStopped(container)) run();
      }),
    isCostly: () => workMeters.get(sim)?.isBusy(container) ?? false,
    probe: (done) => {
      const events = probeEvents(container, plan.argv, sim.now, context);
      const tell = ({ type, action, id, shared, own }: LocalEvent) =>
        context.events.emit(type, action, id, shared, own);
      for (const event of events.begin) tell(event);
      return probe(container, plan.argv, context, host, (result) => {
        tell(events.end(result));
        if (result.logged) container.logs.checks.add(sim.now, result.logged);
        done(result);
      });
    },
    repeats: (since, period, result) => {
      const endLines = result.logged && container.logs.checks.repeat(since, period, result.logged, monitored);
      const endEvents = context.events.repeat({
        since,
        period,
        events: (time) => {
          const { begin, end } = probeEvents(container, plan.argv, time, context);
          return [...begin, end(result)];
        },
      });
      return () => {
        endEvents();
        endLines?.();
      };
    },
    mayChange: () =>
      (container.shellServers ?? [container]).some(({ site }) => site?.mayChange) && !isInHighSlot(container),
    changed: (status) => {
      emit(container, `health_status: ${status}`);
      context.healthChanged(container, status);
    },
  };
  // If the container has mounts or depends on other services, its health may change at any time.
  const settled = plan.settled && container.mounts.length === 0 && !container.definition.behaviour.needs;
  container.health = new HealthMonitor({ ...plan, settled }, monitored, stored, container.health?.state.log);
}

/** Returns the events of a health check at `time`, which are those of an ordinary exec (API-72). */
function probeEvents(container: Container, argv: readonly string[], time: Micros, context: ContainerContext) {
  const execID = context.random.stream(`probe ${container.id} ${time}`).hexId();
  const event = (action: string, own = {}): LocalEvent => {
    return { type: 'container', action, id: container.id, shared: container.attributes, own: { execID, ...own }, time };
  };
  return {
    begin: [event(`exec_create: ${commandText(argv)}`), event(`exec_start: ${commandText(argv)}`)],
    end: ({ exitCode }: ProbeResult) => event('exec_die', { exitCode: String(exitCode) }),
  };
}

/** Matches commands that inspect an image's own files and processes. */
const looksInside = /(?:^|[\s;&|(])(?:test|\[\[?|cat|find|grep|ls|lsof|netstat|pgrep|pidof|ps|ss|stat|supervisorctl) /;
/** Matches the errors of clients that can't resolve a host name. */
const unknownHost = /bad address|could not resolve|name does not resolve|\bENOTFOUND/i;

/** Returns a program for a check that uses Bash's `/dev/tcp/HOST/PORT`. It only tests the connection. */
function connectionCheck(process: ContainerProcess): Program | undefined {
  const [, host = '', port] = /\/dev\/tcp\/([^/\s]+)\/(\d+)/.exec(process.argv.join(' ')) ?? [];
  if (port === undefined || !process.hasTool('bash')) return undefined;
  return function* () {
    const connected = yield* connect(process, host, Number(port));
    return connected.kind === 'open' ? 0 : 1;
  };
}

/** Runs a health check's command in the container. Returns a function that aborts it. */
function probe(
  container: Container,
  argv: readonly string[],
  context: ContainerContext,
  host: ProcessHost,
  done: (result: ProbeResult) => void,
): () => unknown {
  if (context.unhealthy.has(container.id)) {
    done({ exitCode: 1, output: 'made to fail' });
    return nothingToStop;
  }
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const logged: Omit<Chunk, 'time'>[] = [];
  const log: ProbeNotes['log'] = (stream, line) => {
    const text = withTimePlaceholders(line, context.sim.now);
    logged.push(container.given.Tty ? { stream: 'stdout', text: text.replaceAll('\n', '\r\n') } : { stream, text });
  };
  const notes: ProbeNotes = { guessed: false, failed: false, log };
  const process = new ContainerProcess(host, container, argv, noInput, write, write, { probe: notes });
  const program = connectionCheck(process) ?? programOf(process, context.profile);
  if (typeof program !== 'function') {
    done({
      exitCode: -1,
      output: `OCI runtime exec failed: exec failed: unable to start container process: ${program.error}`,
    });
    return nothingToStop;
  }
  const running = new Running(program, process, (exitCode) => {
    // The check's failure may be the simulation's fault if the check depends on something specific to the image, and no
    // tool, server or host is known to be missing.
    const isDoubtful =
      exitCode !== 0 &&
      !notes.failed &&
      !unknownHost.test(output) &&
      (notes.guessed || notes.missesFile || looksInside.test(argv.join(' ')));
    // The simulated database clients report an error for queries that they don't support. That error doesn't fail the
    // check.
    const passes =
      ((isDoubtful && (notes.guessed || runsUnknownProgram(container))) ||
        (exitCode !== 0 && output.includes('this server has no data'))) &&
      host.trouble(container) === undefined;
    // The check may look for the work of a script that the simulation couldn't do.
    const gap = notes.gap ?? (isDoubtful && container.scriptGap ? { what: container.scriptGap.what } : undefined);
    if (gap ?? container.checkGap) container.checkGap = gap;
    done({ exitCode: passes ? 0 : exitCode, output, ...(logged.length > 0 && { logged }) });
  });
  return () => {
    running.vanish();
    return context.profile.oldWords ? '' : output;
  };
}
