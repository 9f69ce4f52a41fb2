// Finds the starting tasks whose health check can't run at all. Only a task's own node shows that.

import type { Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { commandLineOf } from '../observation/data/servers';
import { NodeReader } from '../observation/node-reader';
import type { Observation } from '../observation/observation';
import { timeInState } from '../observation/observation';
import { forEachConcurrently, maxConcurrency } from '../observation/requests';
import { isLive } from '../observation/slots';
import { missingProgram } from '../rules/tasks/unhealthy';

/** In milliseconds: the pause between two looks at a container, and the timeout of one. */
const times = { pause: 5_000, answer: 2_000 };

/** Matches a check that may pass without its first program. */
const hasFallback = /\|\|(?!\s*(?:exit|false)\b)|;|\n./;
const installsPrograms = /\b(?:apk add|(?:apt|apt-get|yum|dnf|microdnf|pip3?|npm)\b.*\binstall)\b/;

export class StartingChecks {
  readonly #lastLooks = new Map<string, number>();
  readonly #missing = new Map<string, string>();

  constructor(private readonly client: EngineClient) {}

  /** Looks at a few containers, and returns the program that each check lacks, by the ID of its task. */
  async read(swarm: Observation, counts: (task: Task) => boolean = () => true): Promise<ReadonlyMap<string, string>> {
    const lastLook = ({ ID }: Task) => this.#lastLooks.get(ID) ?? 0;
    const due = (swarm.tasks ?? [])
      .filter((task) => task.Status.State === 'starting' && isLive(task))
      .filter((task) => counts(task) && Math.min(timeInState(task, swarm), swarm.now - lastLook(task)) >= times.pause)
      .sort((a, b) => lastLook(a) - lastLook(b));

    const reader = new NodeReader(this.client, {
      nodes: swarm.nodes,
      manager: swarm.self?.NodeID,
      isBackground: true,
      timeout: times.answer,
    });
    await forEachConcurrently(due.slice(0, maxConcurrency), async (task) => {
      this.#lastLooks.set(task.ID, swarm.now);
      const program = await this.#findMissingProgram(task, reader);
      if (program) this.#missing.set(task.ID, program);
    });
    return new Map(this.#missing);
  }

  async #findMissingProgram({ NodeID, Status, Spec }: Task, reader: NodeReader): Promise<string | undefined> {
    const id = Status.ContainerStatus?.ContainerID;
    if (!id || installsPrograms.test(commandLineOf(Spec.ContainerSpec ?? {}))) return undefined;

    const container = await reader.ask(NodeID, undefined, (engine) => engine.containers.inspect(id));
    const check = container?.State.Health?.Log?.at(-1);
    const test = container?.Config?.Healthcheck?.Test?.join(' ') ?? '';
    if (!check?.ExitCode || hasFallback.test(test)) return undefined;

    // A script that the check runs may do without a program, so only one in the check itself counts.
    const program = missingProgram.map((pattern) => pattern.exec(check.Output)?.[1]).find(Boolean);
    return program && test.split(/[\s"'(]+/).includes(program) ? program : undefined;
  }
}
