import type { StoredTask } from '../objects';
import { StatusError } from '../status-error';
import type { ControlAPIContext } from './context';
import { requireObject, writeTransaction } from './context';

/** A request to attach a standalone container on one node to a swarm network. */
export interface AttachmentRequest {
  readonly nodeID: string;
  readonly networkID: string;
  readonly containerID: string;
  /** Static addresses requested for the container, as with `--ip`. */
  readonly addresses?: readonly string[];
  readonly aliases?: readonly string[];
}

/**
 * Creates the serviceless task that attaches a standalone container to a network (ALLOC-45). The task runs once it is
 * allocated and scheduled. Throws PermissionDenied if the network isn't attachable.
 */
export function attachNetwork(context: ControlAPIContext, request: AttachmentRequest): StoredTask {
  const { sim, random } = context;
  const network = requireObject(context, 'network', request.networkID);
  if (!network.Spec.Attachable) {
    throw new StatusError('PermissionDenied', `network ${network.Spec.Name} not manually attachable`);
  }
  const aliases = request.aliases?.length ? { Aliases: request.aliases } : {};
  return writeTransaction(context, request.containerID, (tx) =>
    tx.create('task', {
      ID: random.objectId(),
      Labels: {},
      NodeID: request.nodeID,
      Spec: {
        Runtime: 'attachment',
        NetworkAttachmentSpec: { ContainerID: request.containerID },
        Networks: [{ Target: network.ID, ...aliases }],
      },
      ServiceAnnotations: { Name: '', Labels: {} },
      Status: { Timestamp: sim.timestamp, State: 'new', Message: 'created' },
      DesiredState: 'running',
      ...(request.addresses?.length
        ? { NetworksAttachments: [{ Network: network, Addresses: request.addresses, ...aliases }] }
        : {}),
    }),
  );
}

export function detachNetwork(context: ControlAPIContext, taskID: string): void {
  requireObject(context, 'task', taskID);
  writeTransaction(context, taskID, (tx) => tx.remove('task', taskID));
}
