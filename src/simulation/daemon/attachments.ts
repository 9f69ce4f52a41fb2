import type { EndpointSettings } from '../../api';
import { DaemonError, messageOf } from '../../api/errors';
import { second } from '../runtime';
import type { Container } from './containers/container';
import { networkLookupKey, wantedNetworks } from './containers/network/networking';
import type { Daemon } from './daemon';

export interface Attachment {
  readonly taskID: string;
  readonly networkID: string;
}

const attachLimit = 20 * second;

/** Attaches standalone containers to swarm networks through the managers. */
export class Attachments {
  /** The attachment tasks of standalone containers, by container ID. */
  readonly attached = new Map<string, readonly Attachment[]>();

  constructor(private readonly daemon: Daemon) {}

  withAttachments(
    container: Container,
    then: (error: DaemonError | undefined, addresses: ReadonlyMap<string, string>) => void,
  ): void {
    const wanted =
      container.task || !this.daemon.attacher
        ? []
        : wantedNetworks(container)
            .map((entry) => [networkLookupKey(entry), entry[1]] as const)
            .filter(
              ([name]) =>
                !['local', 'global'].includes(
                  this.daemon.networks.find(name === 'default' ? 'bridge' : name)?.scope ?? '',
                ),
            );
    this.#attach(container, wanted, then);
  }

  /** Asks the managers to attach a running container to a swarm network, and returns its address there (ALLOC-26). */
  attachTo(container: Container, network: string, settings: EndpointSettings): Promise<string | undefined> {
    return new Promise((resolve, reject) => {
      this.#attach(container, [[network, settings]], (error, addresses) => {
        if (error) reject(error);
        else resolve([...addresses.values()][0]);
      });
    });
  }

  detachFrom(container: Container, networkID: string): void {
    const attachments = this.attached.get(container.id) ?? [];
    for (const attachment of attachments)
      if (attachment.networkID === networkID) this.daemon.attacher?.detach(attachment.taskID);
    const rest = attachments.filter((attachment) => attachment.networkID !== networkID);
    if (rest.length > 0) this.attached.set(container.id, rest);
    else this.attached.delete(container.id);
  }

  #attach(
    container: Container,
    wanted: readonly (readonly [string, EndpointSettings])[],
    then: (error: DaemonError | undefined, addresses: ReadonlyMap<string, string>) => void,
  ): void {
    const addresses = new Map<string, string>();
    const { attacher } = this.daemon;
    const next = (index: number): void => {
      const item = wanted[index];
      if (!item || !attacher) {
        then(undefined, addresses);
        return;
      }
      const [target, settings] = item;
      const address = settings.IPAMConfig?.IPv4Address;
      let attached: { taskID: string; networkID: string };
      try {
        attached = attacher.attach({ target, containerID: container.id, addresses: address ? [address] : [] });
      } catch (error) {
        then(new DaemonError('system', `Could not attach to network ${target}: ${messageOf(error)}`), addresses);
        return;
      }
      this.attached.set(container.id, [...(this.attached.get(container.id) ?? []), attached]);
      const limit = this.daemon.after(attachLimit, () => {
        stop();
        this.detachAll(container);
        then(
          new DaemonError(
            'system',
            'attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded',
          ),
          addresses,
        );
      });
      const stop = this.daemon.agent.awaitAttachment(attached.taskID, (task) => {
        limit.cancel();
        const given = task.NetworksAttachments?.find(({ Network }) => Network.ID === attached.networkID)
          ?.Addresses?.[0];
        if (given !== undefined) addresses.set(attached.networkID, given);
        next(index + 1);
      });
    };
    next(0);
  }

  /** Ends the attachments of containers that exited while no manager was reachable. */
  detachEnded(): void {
    for (const id of [...this.attached.keys()]) {
      const container = this.daemon.containers.find(id);
      if (!container || !(container.isUp || this.daemon.containers.isStarting(container))) this.detachAll({ id });
    }
  }

  detachAll(container: Pick<Container, 'id'>): void {
    const attachments = this.attached.get(container.id);
    if (!attachments) return;
    try {
      for (const { taskID } of attachments) this.daemon.attacher?.detach(taskID);
      this.attached.delete(container.id);
    } catch {
      // Ignore the error: no manager is reachable. The exited container is detached when the node reconnects.
    }
  }
}
