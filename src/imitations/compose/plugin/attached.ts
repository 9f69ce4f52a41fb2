import type { ContainerInspect } from '../../../api';
import type { Project } from '../../../stack/compose-files/model/project';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError, interruptedExitCode } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import type { Own } from '../engine/containers';
import { byName, isRunning } from '../engine/containers';
import { settleAll, unlessNotFound } from '../engine/requests';
import { LogPrinter, logLines } from './log-lines';
import { stopAll, timeoutOf } from './remove';
import type { Session } from './session';
import { startProject } from './start';

/**
 * Runs `up` in the foreground: interleaves the containers' logs until they exit or the user presses Ctrl-C. Ctrl-C
 * stops the containers but doesn't remove them, their networks or their volumes (TALK-22). A second Ctrl-C kills them.
 */
export class Attached {
  readonly #enough = new AbortController();
  readonly #printer: LogPrinter;
  /** Callbacks that run once a container has started, by container ID. */
  readonly #started = new Map<string, () => void>();
  /** The attached output streams of containers whose log driver is `none`, by container ID. */
  readonly #outputs = new Map<string, AsyncIterable<Uint8Array>>();
  #code = 0;

  constructor(
    private readonly session: Session,
    private readonly project: Project,
    private readonly flags: FlagValues,
    private readonly named: readonly string[],
    private readonly since: string,
  ) {
    const style = {
      colour: !flags.is('no-color'),
      prefix: !flags.is('no-log-prefix'),
      timestamps: flags.is('timestamps'),
    };
    this.#printer = new LogPrinter(session, style);
  }

  async run(): Promise<number> {
    const { session, project } = this;
    const { signal } = session.cli.process;
    const attached = this.#attachedServices();
    const all = (await session.containers(project.name)).filter(({ service }) => service in project.services);
    const shown = all.filter(({ service }) => attached.has(service)).sort(byName);
    const names = shown.map((one) => session.shortName(project.name, one));
    session.cli.out(`Attaching to ${names.join(', ')}\n`);
    names.forEach((name) => void this.#printer.register(name));
    await settleAll(all.map((one) => this.#attach(one)));
    const starting = startProject(session, session.quietly(), project, ({ id }) => this.#started.get(id)?.());
    const required = all.filter(
      ({ service }) => this.named.length === 0 || this.named.includes(service) || attached.has(service),
    );
    const following = settleAll(required.map((one) => this.#follow(one, attached.has(one.service), starting)));
    try {
      await Promise.all([starting, following]);
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    if (signal.aborted) {
      session.cli.error('Gracefully stopping... (press Ctrl+C again to force)\n');
      await this.#stop(true);
      return interruptedExitCode;
    }
    return this.#code;
  }

  async #attach({ id, service }: Own): Promise<void> {
    if (this.project.services[service]!.logging?.driver !== 'none') return;
    const signal = AbortSignal.any([this.#enough.signal, this.session.cli.process.signal]);
    const query = { stream: true, stdout: true, stderr: true };
    const api = await this.session.api();
    this.#outputs.set(id, await api.stream('POST', `/containers/${encodePathSegment(id)}/attach`, { query, signal }));
  }

  #attachedServices(): Set<string> {
    const { flags, named, project } = this;
    const given = flags.all('attach');
    const unknown = given.filter((name) => !(name in project.services));
    if (unknown.length > 0) throw new CliError(`cannot attach to services not included in up: ${unknown.join(', ')}`);
    const isWanted = (name: string) => named.length === 0 || named.includes(name) || flags.is('attach-dependencies');
    const usual = Object.keys(project.services).filter(
      (name) => isWanted(name) && project.services[name]!.attach !== false,
    );
    return new Set((given.length > 0 ? given : usual).filter((name) => !flags.all('no-attach').includes(name)));
  }

  /** Follows a container's output across restarts, until it exits for good. */
  async #follow(container: Own, isShown: boolean, starting: Promise<void>): Promise<void> {
    const { session } = this;
    const { clock, signal: interrupt } = session.cli.process;
    const signal = AbortSignal.any([this.#enough.signal, interrupt]);
    const name = session.shortName(this.project.name, container);
    const api = await session.api();
    const stateOf = async () =>
      (await api.get<ContainerInspect>(`/containers/${encodePathSegment(container.id)}/json`)).State;
    let { since } = this;
    // Wait for the container to start, so that the log of an earlier run isn't shown.
    if (!isRunning(container))
      await Promise.race([starting.catch(() => {}), new Promise<void>((go) => this.#started.set(container.id, go))]);
    while (!signal.aborted) {
      try {
        const lines = logLines(session, container.id, { follow: true, since }, signal, this.#outputs.get(container.id));
        for await (const { text, stream } of lines) if (isShown) this.#printer.line(name, text, stream);
      } catch (error) {
        if (signal.aborted) return;
        throw error;
      }
      if (signal.aborted) return;
      since = (session.cli.now() / 1_000).toFixed(9);
      const state = await unlessNotFound(stateOf());
      // The container is gone, as after `docker compose down` in another terminal.
      if (!state) return;
      if (isShown) this.#printer.status(name, `exited with code ${state.ExitCode}`);
      if (!state.Running && !state.Restarting) {
        await this.#ended(container.service, state.ExitCode);
        return;
      }
      while (!signal.aborted && (await stateOf()).Restarting) await clock.sleep(100, signal);
      if (!signal.aborted) await this.#attach(container);
    }
  }

  /** Stops all containers when one exits, if `--abort-on-container-exit` or a similar option asks for that. */
  async #ended(service: string, code: number): Promise<void> {
    const { flags } = this;
    const from = flags.text('exit-code-from');
    const isOver =
      flags.is('abort-on-container-exit') || from !== '' || (flags.is('abort-on-container-failure') && code !== 0);
    if (from === service) this.#code = code;
    if (!isOver || this.#enough.signal.aborted) return;
    if (from === '') this.#code = code;
    this.#enough.abort();
    this.session.cli.error('Aborting on container exit...\n');
    await this.#stop(false);
    if (from !== '' && from !== service) this.#code = await this.#codeOf(from);
  }

  async #codeOf(service: string): Promise<number> {
    const [own] = (await this.session.containers(this.project.name)).filter((one) => one.service === service);
    if (!own) return 0;
    return (await (await this.session.api()).get<ContainerInspect>(`/containers/${encodePathSegment(own.id)}/json`))
      .State.ExitCode;
  }

  async #stop(isInterrupted: boolean): Promise<void> {
    const { project } = this;
    const session = this.session.undisturbed();
    const containers = (await session.containers(project.name)).filter(({ service }) => service in project.services);
    const forget = isInterrupted
      ? this.session.cli.process.onForce?.(() => void this.#kill(session, containers))
      : undefined;
    await stopAll(session, project, containers, timeoutOf(this.flags)).finally(() => forget?.());
  }

  async #kill(session: Session, containers: readonly Own[]): Promise<void> {
    const api = await session.api();
    await Promise.allSettled(
      containers.filter(isRunning).map(({ id }) => api.post(`/containers/${encodePathSegment(id)}/kill`)),
    );
  }
}
