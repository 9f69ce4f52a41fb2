// The changes that a learner can make, and the part of a swarm that these changes decide.
import type { Cluster } from '../../simulation/engine/cluster';
import type { EditorWindow } from './editor-window';

export interface Work {
  readonly services: Readonly<Record<string, { readonly replicas: number; readonly image: string }>>;
  readonly networks: readonly string[];
  /** Each node's availability. */
  readonly nodes: Readonly<Record<string, string>>;
  /** The machines that are off or cut off. */
  readonly faults: readonly string[];
}

/** Reads the simulation itself, so it needs no manager. */
export function readWork({ engines, faults }: Cluster): Work {
  const store = engines[0]?.membership?.swarm.store;
  const services = (store?.list('service') ?? []).map(({ Spec }) => [
    Spec.Name,
    { replicas: Spec.Mode?.Replicated?.Replicas ?? 1, image: Spec.TaskTemplate.ContainerSpec?.Image },
  ]);
  const nodes = (store?.list('node') ?? []).map(({ Description, Spec }) => [Description.Hostname, Spec.Availability]);
  const off = engines.filter(({ power }) => power === 'off').map(({ name }) => `${name} is off`);
  const cuts = faults.list().flatMap((fault) => (fault.kind === 'cut' ? `${fault.node} is cut off` : []));

  return {
    services: Object.fromEntries(services),
    networks: (store?.list('network') ?? []).map(({ Spec }) => Spec.Name ?? '').sort(),
    nodes: Object.fromEntries(nodes),
    faults: [...off, ...cuts].sort(),
  };
}

/** `readWork` ignores paused updates, because the swarm pauses them by itself. This count shows when a user resumes one. */
export const countPausedUpdates = ({ engines }: Cluster): number =>
  (engines[0]?.membership?.swarm.store.list('service') ?? []).filter(({ UpdateStatus }) =>
    UpdateStatus?.State.endsWith('paused'),
  ).length;

export type Choose = <T>(choices: readonly T[]) => T;

export interface Action {
  readonly title: string;
  /** The service that may vanish. */
  readonly removes?: string | undefined;
  readonly run: (window: EditorWindow) => Promise<unknown>;
}

export const serviceNames = ['web', 'api', 'mine'];
const nodeNames = ['swarm-1', 'swarm-2', 'swarm-3'];
const readFile = 'docker exec $(docker ps -q | head -1) cat /etc/hostname';
/** These lines end only while the clock runs. */
const inContainers = [readFile, readFile, 'docker run --rm alpine echo hello'];
const images = ['nginx:1.27', 'nginx:1.28'];

export function command(id: string, picks: string[] = [], ...texts: string[]): Action {
  return {
    title: [id, ...picks, ...texts].join(' ').trim(),
    removes: id === 'removeService' ? picks[0] : undefined,
    run: (window) => window.run(id, { picks, text: texts }),
  };
}

/** Returns a command or a line in a terminal. It may be refused, or ask for what the swarm has already. */
export function chooseAction(choose: Choose, work: Work, isPaused: boolean, hasOutage: boolean): Action {
  const present = Object.keys(work.services);
  const service = choose(present.length > 0 ? present : serviceNames);
  const node = choose(nodeNames);
  const count = choose(['1', '2', '3']);
  const image = choose(images);
  const create = command('createService', [], `${choose(serviceNames)} ${image}`);
  const lines = [
    `docker service create -d --name ${choose(serviceNames)} ${image}`,
    `docker service scale -d ${service}=${count}`,
    `docker service update -d --image ${image} ${service}`,
    `docker service update -d ${service}`,
    `docker service rm ${service}`,
    `docker node update --availability ${choose(['active', 'drain'])} ${node}`,
    'docker network create -d overlay back',
    'docker volume prune -f',
    ...(isPaused ? [] : inContainers),
    'docker service ls',
  ];
  // A write waits for a leader, and so for the clock.
  const line = choose(isPaused && hasOutage ? ['docker service ls'] : lines);
  const inTerminal: Action = {
    title: `$ ${line}`,
    removes: line === `docker service rm ${service}` ? service : undefined,
    run: (window) => window.type(line),
  };
  // A swarm that is broken most of the time would refuse most other steps.
  const repair = choose([command('healAll'), command('powerOnNode', [node]), command('healFault', [node])]);

  return choose([
    ...(present.length < 2 ? [create, create, create] : [create]),
    command('scaleService', [service], count),
    command('scaleService', [service], count),
    command('updateImage', [service], image),
    command('rollbackService', [service]),
    command('removeService', [service]),
    command('drainNode', [node]),
    command('activateNode', [node]),
    choose([command('powerOffNode', [node]), command('cutNode', [node, 'Everything'])]),
    ...(work.faults.length > 0 ? [repair, repair, repair] : [repair]),
    ...[inTerminal, inTerminal, inTerminal, inTerminal],
    choose([command('pauseTime'), command('resumeTime'), command('resumeTime')]),
  ]);
}
