import type { Service } from '../../../api';
import { stateOf } from '../../../diagnosis/state';
import { t } from '../../../views/model/l10n';
import type { ClusterSnapshot, Expectation, Experiment, ExperimentTarget } from './experiment';
import { chooseTarget } from './experiment';

const second = 1_000;
const minute = 60 * second;

const nodeOf = ({ nodes }: ClusterSnapshot, { nodeID }: ExperimentTarget) => nodes.find(({ ID }) => ID === nodeID);
const now = ({ services }: ClusterSnapshot, { service }: ExperimentTarget): Service | undefined =>
  services.find(({ ID }) => ID === service.ID);

/**
 * Returns the fraction of the service's desired tasks that are running, as the diagnosis counts them. Returns 0 for a
 * removed service.
 */
function runningShare(snapshot: ClusterSnapshot, target: ExperimentTarget): number {
  const service = now(snapshot, target);
  if (!service) return 0;
  const tasks = snapshot.tasks.filter(({ ServiceID }) => ServiceID === service.ID);
  const { running, wanted } = stateOf(service, tasks, { now: snapshot.time, nodes: snapshot.nodes });
  return wanted > 0 ? running / wanted : 1;
}

const isReplaced = (snapshot: ClusterSnapshot, target: ExperimentTarget): boolean =>
  runningShare(snapshot, target) === 1 && !snapshot.tasks.some(({ ID }) => ID === target.task.ID);

const stays = (within: number): Expectation => ({
  text: t('The managers notice nothing: the node stays Ready and keeps its tasks'),
  within,
  lasting: true,
  holds: (snapshot, target) =>
    nodeOf(snapshot, target)?.Status.State === 'ready' && snapshot.tasks.some(({ ID }) => ID === target.task.ID),
});

const down = (within: number): Expectation => ({
  text: t('The managers get no heartbeats from the node, and mark it as Down'),
  within,
  holds: (snapshot, target) => nodeOf(snapshot, target)?.Status.State === 'down',
});

const elsewhere = (within: number): Expectation => ({
  text: t('The service runs all its replicas again, on other nodes'),
  within,
  holds: (snapshot, target) =>
    isReplaced(snapshot, target) &&
    !snapshot.tasks.some((task) => task.ServiceID === target.service.ID && task.NodeID === target.nodeID),
});

/** Returns the guided experiments. Their texts are built on each call, in the user's language. */
export function experiments(): readonly Experiment[] {
  return [...powerExperiments(), ...networkExperiments(), ...taskExperiments()];
}

/** Returns the experiments that power off a node. */
function powerExperiments(): Experiment[] {
  return [
    {
      id: 'worker',
      title: t('Lose a worker'),
      does: t('A node with tasks loses its power.'),
      watch: t('The Nodes view shows where the tasks move. The swarm doesn’t move them back later.'),
      breaks: ({ node }) => ({ faults: [{ kind: 'node down', node }] }),
      expects: [down(minute), elsewhere(2 * minute)],
    },
    {
      id: 'leader',
      title: t('Lose the leader'),
      does: t('The leader loses its power.'),
      watch: t(
        'The managers elect a new leader. Services keep running, but you can’t change them during the election.',
      ),
      about: 'leader',
      missing: ({ nodes }) =>
        nodes.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'reachable').length < 3
          ? t('This experiment needs three managers, or the swarm is left without a leader. Promote two nodes first.')
          : undefined,
      breaks: ({ node }) => ({ faults: [{ kind: 'node down', node }] }),
      expects: [
        {
          text: t('Another manager becomes the leader'),
          within: minute,
          holds: ({ nodes }, { nodeID }) =>
            nodes.some(({ ID, ManagerStatus }) => ManagerStatus?.Leader && ID !== nodeID),
        },
        {
          text: t('The service runs all its replicas'),
          within: 3 * minute,
          holds: (snapshot, target) => runningShare(snapshot, target) >= 1,
        },
      ],
    },
  ];
}

/** Returns the experiments that cut a node off from the others, wholly or on one network plane. */
function networkExperiments(): Experiment[] {
  return [
    {
      id: 'cable',
      title: t('Unplug a network cable'),
      does: t('A node keeps running, but can’t reach the other nodes.'),
      watch: t(
        'The node’s containers keep running while the swarm starts new ones elsewhere. For a while more replicas run than you asked for.',
      ),
      breaks: ({ node }) => ({ faults: [{ kind: 'cut', node }] }),
      expects: [
        down(minute),
        elsewhere(2 * minute),
        {
          text: t('The container on the disconnected node still runs'),
          within: 2 * minute,
          holds: async (snapshot, target, client) =>
            isReplaced(snapshot, target) &&
            (await client.lab.containers()).some(
              ({ node, name, state }) => node === target.node && name.endsWith(target.task.ID) && state === 'running',
            ),
        },
      ],
    },
    {
      id: 'gossip',
      title: t('Block gossip traffic'),
      does: t('A node no longer learns about new and stopped containers (port 7946).'),
      watch: t(
        'The DNS panel shows that the affected node answers differently from the other nodes. The other views don’t change.',
      ),
      breaks: ({ node }) => ({ faults: [{ kind: 'cut', node, plane: 'gossip' }] }),
      expects: [stays(minute)],
    },
    {
      id: 'data',
      title: t('Block overlay network traffic'),
      does: t('A node no longer receives overlay network traffic (VXLAN, port 4789).'),
      watch: t('Names still resolve, but some requests fail. Use Trace on the map to see where they stop.'),
      breaks: ({ node }) => ({ faults: [{ kind: 'cut', node, plane: 'data' }] }),
      expects: [stays(minute)],
    },
  ];
}

/** Returns the experiments that make a task fail or start slowly. */
function taskExperiments(): Experiment[] {
  return [
    {
      id: 'registry',
      title: t('Lose the image registry'),
      does: t('The nodes can’t pull any image. The experiment also crashes a container.'),
      watch: t(
        'The task starts again because the node still has the image. A node without the image couldn’t start it.',
      ),
      breaks: ({ task }) => ({
        faults: [
          { kind: 'registry down' },
          { kind: 'crash', container: task.Status.ContainerStatus?.ContainerID ?? '' },
        ],
      }),
      expects: [
        {
          text: t('A new task replaced the one that crashed'),
          within: minute,
          holds: isReplaced,
        },
      ],
    },
    {
      id: 'image',
      title: t('Roll out a bad image'),
      does: t('An update changes the service to an image that nodes can’t pull.'),
      watch: t(
        'The update pauses before it replaces the remaining tasks, unless the service has a different failure action.',
      ),
      breaks: ({ service }) => {
        const before = service.Spec.TaskTemplate.ContainerSpec?.Image ?? '';
        const image = `${before.replace(/@.*/, '').replace(/:[^:/]*$/, '')}:broken`;
        return { faults: [{ kind: 'failing pull', image }], image };
      },
      expects: [
        {
          text: t('The update is paused or rolled back'),
          within: 5 * minute,
          holds: (snapshot, target) => /paused|rollback/.test(now(snapshot, target)?.UpdateStatus?.State ?? ''),
        },
        {
          text: t('Most tasks still run the old image'),
          within: 5 * minute,
          holds: (snapshot, target) => runningShare(snapshot, target) > 0.5,
        },
      ],
    },
    {
      id: 'slow',
      title: t('Slow a node down'),
      does: t('A node becomes 20 times slower, and one of its containers crashes.'),
      watch: t(
        'The new task stays in the state Starting for a long time. Meanwhile, the service runs one task too few.',
      ),
      breaks: ({ node, task }) => ({
        faults: [
          { kind: 'slow node', node, factor: 20 },
          { kind: 'crash', container: task.Status.ContainerStatus?.ContainerID ?? '' },
        ],
      }),
      expects: [
        {
          text: t('The service runs too few tasks'),
          within: minute,
          holds: (snapshot, target) => runningShare(snapshot, target) < 1,
        },
        { text: t('A new task replaced the one that crashed'), within: 5 * minute, holds: isReplaced },
      ],
    },
    {
      id: 'unhealthy',
      title: t('Make a container unhealthy'),
      does: t('The health check of a container fails from now on.'),
      watch: t('The swarm replaces the task when its health check has used up its retries.'),
      missing: (snapshot) =>
        sceneService(snapshot)?.Spec.TaskTemplate.ContainerSpec?.Healthcheck
          ? undefined
          : t('This experiment needs a service with a health check. Create one first.'),
      breaks: ({ task }) => ({
        faults: [{ kind: 'unhealthy', container: task.Status.ContainerStatus?.ContainerID ?? '' }],
      }),
      expects: [{ text: t('The unhealthy task is replaced'), within: 5 * minute, holds: isReplaced }],
    },
  ];
}

const sceneService = (snapshot: ClusterSnapshot): Service | undefined => chooseTarget(snapshot)?.service;
