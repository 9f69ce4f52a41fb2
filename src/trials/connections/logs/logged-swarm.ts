import type { Service, Task } from '../../../api';
import type { Observation } from '../../../diagnosis';
import type { Message } from '../../../formats/message';
import { minute } from '../../../observation/ends';
import { taskCredentialContext } from '../../../observation/known';
import { isRunning, runsNow, stateSince, tasksByService } from '../../../observation/observation';
import type { ImageFacts } from '../../../simulation/daemon/images/facts';
import { imageFacts } from '../../../simulation/daemon/images/facts';
import { withImageRecords } from '../../../simulation/daemon/images/images-text';
import { findFamilyByPort } from '../../../simulation/daemon/images/software';
import { stripPrefixLength } from '../../../simulation/network/address';
import type { ClusterView } from '../../../stack/checks';
import type { Outcome, TriedConnection } from '../connection';
import { quoteLogLine } from './quote';
import type { TaskLog } from './read';

/** What the logs say about a connection. */
export interface LogVerdict {
  readonly outcome: Outcome;
  /** The evidence for a failure whose cause the copy knows already. */
  readonly quote?: Message;
  /** Evidence that the outcome's cause doesn't contain. */
  readonly detail?: Message | undefined;
  /** True if a server may still be starting, so that a later look may decide otherwise. */
  readonly isSettling?: boolean;
}

/** For so many milliseconds after its start, a server may not accept connections yet. */
export const startTime = minute;

const addressesOfTask = ({ NetworksAttachments = [] }: Task): string[] =>
  NetworksAttachments.flatMap(({ Addresses = [] }) => Addresses).map(stripPrefixLength);

/** A swarm's running tasks by the names of their services, with the logs that were read. */
export class LoggedSwarm {
  logs: ReadonlyMap<string, TaskLog> = new Map();
  readonly #services: ReadonlyMap<string, Service>;
  #addresses: ReadonlySet<string> | undefined;
  #tasksByAddress: ReadonlyMap<string, Task> | undefined;

  constructor(readonly swarm: Observation & Pick<ClusterView, 'images'>) {
    this.#services = new Map(swarm.services?.map((service) => [service.Spec.Name, service]));
  }

  service(name: string): Service | undefined {
    return this.#services.get(name);
  }

  tasksOf(name: string): Task[] {
    const tasks = tasksByService(this.swarm).get(this.service(name)?.ID ?? '') ?? [];
    return tasks.filter((task) => isRunning(task) && runsNow(task, this.swarm));
  }

  logsOf(name: string): (TaskLog & { readonly task: Task })[] {
    return this.tasksOf(name).flatMap((task) => {
      const log = this.logs.get(task.ID);
      return log ? { ...log, task } : [];
    });
  }

  addressesOf(name: string): string[] {
    const virtual = this.service(name)?.Endpoint?.VirtualIPs?.map(({ Addr = '' }) => Addr) ?? [];
    return [...virtual.map(stripPrefixLength), ...this.tasksOf(name).flatMap(addressesOfTask)];
  }

  /** Returns the running task of these services that has an address. */
  taskAt(address: string, names: readonly string[]): Task | undefined {
    this.#tasksByAddress ??= new Map(
      (this.swarm.tasks ?? [])
        .filter(isRunning)
        .flatMap((task) => addressesOfTask(task).map((own) => [own, task] as const)),
    );

    const task = this.#tasksByAddress.get(address);
    return names.some((name) => this.service(name)?.ID === task?.ServiceID) ? task : undefined;
  }

  /** Returns the time at which the newest task of these services started, or 0 if none runs. */
  lastStartOf(names: readonly string[]): number {
    const tasks = names.flatMap((name) => this.tasksOf(name));
    return tasks.reduce((latest, task) => Math.max(latest, Date.parse(stateSince(task)) || 0), 0);
  }

  lastUpdateOf(name: string): number {
    return Date.parse(this.service(name)?.UpdatedAt ?? '') || 0;
  }

  imageOf(name: string): ImageFacts {
    const image = this.service(name)?.Spec.TaskTemplate.ContainerSpec?.Image;
    return imageFacts(image, withImageRecords(undefined, this.swarm.images));
  }

  familyOf({ leadsTo: [server = ''] = [], port = 0 }: TriedConnection): string | undefined {
    return this.imageOf(server).family?.value ?? findFamilyByPort(port);
  }

  quote(line: string, task: Task): string {
    this.#addresses ??= new Set([...this.#services.keys()].flatMap((name) => this.addressesOf(name)));
    return quoteLogLine(line, taskCredentialContext(task, this.swarm), this.#addresses);
  }
}
