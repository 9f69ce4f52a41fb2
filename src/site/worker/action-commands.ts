import type { Service } from '../../api';
import type { NetworkStep } from '../../problems/fix';
import { shellQuoted } from '../../simulation/unix/programs/text/printf';
import { buildAttachment } from '../../stack/convert/attachment';
import type { ClusterState } from '../../views/model/cluster-state';
import { hostname } from '../../views/model/rows/node-rows';
import type { RowObject } from '../../views/model/rows/rows';
import { byName } from '../../views/model/rows/rows';
import type { DemoAction } from '../protocol';

/** The docker command behind a button or a drag and drop in the topology, shown so that users learn to type it. */
export interface ActionCommand {
  readonly text: string;
  /** False if the user must complete the command. */
  readonly enter: boolean;
  /** The node to run the command on. The default is any manager. */
  readonly node?: string;
}

/** Builds a command. Names and IDs must be quoted, because a swarm from a link is untrusted. */
type CommandBuilder = (object: RowObject) => ActionCommand;

const completeCommand = (text: string, node?: string): ActionCommand => ({
  text,
  enter: true,
  ...(node !== undefined && { node }),
});
const container = ({ containerID, id }: RowObject): string => shellQuoted((containerID ?? id).slice(0, 12));

function availability(word: string): CommandBuilder {
  return ({ name }) => completeCommand(`docker node update --availability ${word} ${shellQuoted(name)}`);
}

const builders: Readonly<Record<string, CommandBuilder>> = {
  scaleService: ({ name }) => ({ text: `docker service scale ${shellQuoted(name)}=`, enter: false }),
  updateService: ({ name }) => ({ text: `docker service update ${shellQuoted(name)} --`, enter: false }),
  updateImage: ({ name }) => ({ text: `docker service update ${shellQuoted(name)} --image `, enter: false }),
  showLogs(object) {
    const { type, name, id, node } = object;
    if (type === 'container') return completeCommand(`docker logs ${container(object)}`, node);
    return completeCommand(`docker service logs ${shellQuoted(type === 'task' ? id : name)}`);
  },
  openShell: (object) => completeCommand(`docker exec -it ${container(object)} sh`, object.node),
  inspect: ({ type, name }) => completeCommand(`docker ${type} inspect ${shellQuoted(name)}`),
  activateNode: availability('active'),
  pauseNode: availability('pause'),
  drainNode: availability('drain'),
};

export function joinNetworks(steps: readonly NetworkStep[], services: readonly Pick<Service, 'Spec'>[]): ActionCommand {
  const commands = steps.flatMap(({ service, network, isNew }) => {
    const spec = services.find(({ Spec }) => Spec.Name === service)?.Spec;
    const alias = spec && buildAttachment(spec, network).Aliases?.[0];
    const value = alias ? `name=${shellQuoted(network)},alias=${shellQuoted(alias)}` : shellQuoted(network);

    const update = `docker service update --network-add ${value} ${shellQuoted(service)}`;
    return isNew ? [`docker network create --driver overlay ${shellQuoted(network)}`, update] : update;
  });
  return completeCommand(commands.join(' && '));
}

/** Returns a demo button's command for the current swarm, which may be empty or come from a link. */
export function demoCommand(what: DemoAction, { services, nodes }: ClusterState): ActionCommand {
  if (what === 'list') return completeCommand('docker service ls');
  if (what === 'drain') {
    const active = nodes.values().filter(({ Spec }) => Spec.Availability === 'active');
    const name = active.map(hostname).sort(byName).at(-1) ?? 'swarm-1';
    // Don't run the command automatically for the last active node, because draining that stops all tasks.
    return { text: `docker node update --availability drain ${shellQuoted(name)}`, enter: active.length > 1 };
  }
  const [largest] = services
    .values()
    .flatMap(({ Spec }) =>
      Spec.Mode?.Replicated ? { name: Spec.Name, count: Spec.Mode.Replicated.Replicas ?? 1 } : [],
    )
    .sort((a, b) => b.count - a.count);
  return completeCommand(
    largest
      ? `docker service scale -d ${shellQuoted(largest.name)}=${largest.count + 3}`
      : 'docker service create -d --name web --replicas 3 nginx',
  );
}

/** Returns the command for a button, or undefined if it has none. */
export function commandFor(action: string, object: RowObject): ActionCommand | undefined {
  return Object.hasOwn(builders, action) ? builders[action]!(object) : undefined;
}

export const isSiteAction = (action: string): boolean =>
  Object.hasOwn(builders, action) || powerChangeOf(action) !== undefined;

export function powerChangeOf(action: string): 'on' | 'off' | undefined {
  return action === 'powerOnNode' ? 'on' : action === 'powerOffNode' ? 'off' : undefined;
}
