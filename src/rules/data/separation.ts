// The ways in which a change separates a service from its data, and the texts for them.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import { shortList } from '../../observation/swarm-problem';
import type { StoredData } from '../../stack/data/stored-data';

/** `nodes` are the nodes on which the data stays. */
export type Separation = { readonly nodes: readonly string[] } & (
  | { readonly kind: 'lost' | 'dropped' | 'unused' | 'moves' | 'may-move' | 'split' }
  /** The service mounts `next` in place of the data. */
  | { readonly kind: 'exchanged'; readonly next: string }
  /** The service still mounts the data, but its database now uses `folder`. */
  | { readonly kind: 'bypassed'; readonly folder: string }
  /** The data is on shared storage, but the `others` have a local volume of that name, or would create one. */
  | { readonly kind: 'unshared'; readonly others: readonly string[] }
  /** Any of the `nodes` may have the data. `choices` counts the nodes that may get the new task. */
  | { readonly kind: 'forgotten'; readonly choices: number }
);

/** True if shared storage would prevent the separation. */
export const dependsOnPlace = ({ kind }: Separation): boolean =>
  ['unused', 'moves', 'may-move', 'forgotten', 'split'].includes(kind);

const nounOf = ({ mount, name }: StoredData): Message =>
  mount.Type === 'bind' ? say('folder {0}', name) : say('volume {0}', name);

export function separationMessage(service: string, data: StoredData, separation: Separation): Message {
  if (data.place !== 'unknown' || !dependsOnPlace(separation)) return sureMessage(service, data, separation);

  const command = data.mount.Type === 'bind' ? 'findmnt -T' : 'docker volume inspect';
  return say(
    'If {0} starts on another node, its {1} stays behind on {2}, unless the nodes share that storage. Run "{3}" on a node that has the data to see whether the storage is shared.',
    service,
    [nounOf(data)],
    shortList(separation.nodes),
    `${command} ${quoteIfNeeded(data.name)}`,
  );
}

function sureMessage(service: string, data: StoredData, separation: Separation): Message {
  const noun = [nounOf(data)];
  const nodes = shortList(separation.nodes);

  switch (separation.kind) {
    case 'lost':
      return say(
        'The service {0} loses its data in {1}, because no named volume holds it. Back up the data first, and mount a named volume at that path.',
        service,
        data.name,
      );
    case 'dropped':
      return say(
        'The service {0} no longer mounts the {1}. Its data stays behind, and the new tasks can’t read that data.',
        service,
        noun,
      );
    case 'exchanged':
      return say(
        'The service {0} now mounts {1} at {2}, and this new storage may be empty. The existing data stays behind in the {3}.',
        service,
        separation.next,
        data.mount.Target ?? '',
        noun,
      );
    case 'bypassed':
      return say(
        'The service {0} starts empty, because its files are no longer mounted at {1}. Its data stays behind in the {2}.',
        service,
        separation.folder,
        noun,
      );
    case 'unused':
      return say('The service {0} no longer runs on {1}. The data in the {2} stays behind.', service, nodes, noun);
    case 'moves':
      return say(
        'The service {0} moves away from {1}, but its {2} stays behind. On another node, the service finds no data or different data.',
        service,
        nodes,
        noun,
      );
    case 'may-move':
      return say(
        '{0} may start on another node, with an empty volume or folder: {1} stays behind on {2}. Add a placement constraint to keep the service on that node.',
        service,
        data.name,
        nodes,
      );
    case 'forgotten':
      return say(
        'The task history no longer shows where {0} ran, so the service may start empty while its {1} stays behind on another node. Look for the data on {2}, and constrain the service to the node that has the data.',
        service,
        noun,
        nodes,
      );
    case 'unshared':
      return say(
        '{0} may start on {1} without its data. Its {2} is on shared storage on {3}, but is a local one there. Put the driver’s options into the mount, and give the volume a new name.',
        service,
        shortList(separation.others),
        noun,
        nodes,
      );
    case 'split':
      return say(
        'A new replica of {0} may start as a second, empty database, because the {1} stays behind on {2}. Run one replica, or set up replication.',
        service,
        noun,
        nodes,
      );
  }
}

/** Returns the fix for a changed mount. The other messages include theirs. */
export const separationFix = ({ name }: StoredData, { kind }: Separation): Message | undefined =>
  kind === 'exchanged' || kind === 'dropped'
    ? say('Keep mounting {0} there, or copy the data first.', name)
    : undefined;

export function separationSummary(service: string, data: StoredData, separation: Separation): Message {
  const { kind, nodes } = separation;
  if (kind === 'lost')
    return say(
      'the data at {0} in {1} is lost, because an anonymous volume is deleted with its task',
      data.name,
      service,
    );
  if (kind === 'split') return sureMessage(service, data, separation);
  if (data.place === 'shared') return nounOf(data);

  let summary =
    kind === 'forgotten'
      ? say('{0} on one of several nodes ({1})', [nounOf(data)], shortList(nodes))
      : say('{0} on {1}', [nounOf(data)], shortList(nodes));
  if (kind === 'may-move' || kind === 'forgotten')
    summary = say('{0}, if {1} starts on another node', [summary], service);
  if (data.place === 'unknown' && dependsOnPlace(separation)) summary = unlessShared(summary);
  return summary;
}

export const unlessShared = (data: Message): Message => say('{0} (unless the nodes share that storage)', [data]);
