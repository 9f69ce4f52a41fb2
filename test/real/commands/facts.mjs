// Describes a swarm's objects as facts: texts under keys, without the IDs, addresses and slots that chance picks.

const anyID = /\b(?:[0-9a-f]{64}|[0-9a-z]{25}|[0-9a-f]{12})\b/g;
const firstDynamicPort = 30_000;
/** The most tasks that one of the generator's limited restart policies gives a slot. */
const mostAttempts = 3;

export const maskIDs = (text = '') => text.replace(anyID, 'ID');

/** Counts equal items, as in `2× a; 1× b`. */
export function tally(items) {
  const count = (item) => items.filter((other) => other === item).length;
  return [...new Set(items)]
    .sort()
    .map((item) => `${count(item)}× ${item}`)
    .join('; ');
}

export const networkName = ({ networks }, id) => networks.find(({ Id }) => Id === id)?.Name ?? 'unknown';

export const hasEnded = ({ Status }) => /complete|failed|rejected|shutdown|orphaned/.test(Status.State);

/** Returns true for a task with one of the generator's settings that make it end by itself. */
export function isDoomed({ Spec: { ContainerSpec, Resources } }) {
  const { Args, Image, Healthcheck, Hostname } = ContainerSpec;
  return /exit|missing|false|Nope/.test([Args, Image, Healthcheck?.Test, Hostname].join()) || isTooSmall(Resources);
}

export const keepsRunning = (task) =>
  task.Status.State === 'running' && task.DesiredState === 'running' && !isDoomed(task);

const isTooSmall = (resources) => resources?.Limits?.MemoryBytes < 6 * 2 ** 20;
const findsNoNode = ({ Status }) => Status.State === 'pending' && Boolean(Status.Err);
const hasEndedItself = (task) => hasEnded(task) && task.Status.State !== 'shutdown' && isDoomed(task);

function restartsForEver({ Spec: { RestartPolicy }, JobIteration, Status }) {
  const restartsAfterSuccess = !JobIteration && RestartPolicy?.Condition !== 'on-failure';
  const isLimited = RestartPolicy?.MaxAttempts > 0 || RestartPolicy?.Condition === 'none';
  return !isLimited && (restartsAfterSuccess || Status.State !== 'complete');
}

const hasLooped = (task) => hasEndedItself(task) && restartsForEver(task);

/** Returns the last failure of a slot that restarts for ever. Such a slot never settles, so only its error counts. */
function findLoop(slot) {
  const last = slot.findLast(({ DesiredState }) => /ready|running|complete/.test(DesiredState));
  if (!last || findsNoNode(last)) return undefined;
  return slot.findLast((task) => hasLooped(task) && JSON.stringify(task.Spec) === JSON.stringify(last.Spec));
}

function listSlots({ tasks }, { ID, Spec: { Mode } }) {
  const slots = new Map();
  for (const task of tasks.filter(({ ServiceID }) => ServiceID === ID)) {
    const place = Mode.Global || Mode.GlobalJob ? task.NodeID : task.Slot;
    slots.set(place, [...(slots.get(place) ?? []), task]);
  }
  return [...slots.values()];
}

/** Returns true for a job that fails more often than its restart policy allows, as its nodes keep getting new tasks. */
function isEndlessJob(state, { ID, JobStatus, Spec }) {
  const hasFailed = ({ Status, JobIteration }) =>
    Status.State === 'failed' && JobIteration?.Index === JobStatus.JobIteration.Index;
  return (
    Boolean(JobStatus) && listSlots(state, { ID, Spec }).some((slot) => slot.filter(hasFailed).length > mostAttempts)
  );
}

const describeStatus = ({ Status }) => (Status.Err ? `${Status.State} "${maskIDs(Status.Err)}"` : Status.State);
const describeState = (task) => `${task.DesiredState}/${describeStatus(task)}`;

function describeSlot(slot) {
  const loop = findLoop(slot);
  if (loop) return [`loops on ${describeStatus(loop)}`];

  return slot
    .filter((task) => !hasEnded(task))
    .map((task) => {
      const networks = new Set(task.NetworksAttachments?.map(({ Network }) => Network.Spec.Name));
      return `${describeState(task)} ${task.Spec.ContainerSpec.Image} [${[...networks].sort()}]`;
    });
}

function describeEndpoint(state, { Spec, VirtualIPs = [], Ports = [] }) {
  const networks = VirtualIPs.map(({ NetworkID }) => networkName(state, NetworkID));
  const ports = Ports.map(({ PublishedPort, TargetPort, Protocol, PublishMode }) => {
    const published = PublishedPort >= firstDynamicPort ? 'dynamic' : PublishedPort;
    return `${published}:${TargetPort}/${Protocol}/${PublishMode}`;
  });
  return `${Spec?.Mode} vips=${networks.sort()} ports=${ports.sort()}`;
}

function describeService(state, service) {
  const { Spec, UpdateStatus, Endpoint, ServiceStatus } = service;
  if (isEndlessJob(state, service)) return { [`tasks of ${Spec.Name}`]: 'keep failing' };

  const { RunningTasks, DesiredTasks, CompletedTasks } = ServiceStatus;
  const slots = listSlots(state, service);
  const describeHistory = (slot) => (slot.some(hasLooped) ? 'has looped' : slot.map(describeState).join(' > '));

  return {
    [`counts of ${Spec.Name}`]: slots.some(findLoop) ? 'loops' : `${RunningTasks}/${DesiredTasks} (${CompletedTasks})`,
    [`update of ${Spec.Name}`]: UpdateStatus ? `${UpdateStatus.State}: ${maskIDs(UpdateStatus.Message)}` : 'none',
    [`endpoint of ${Spec.Name}`]: describeEndpoint(state, Endpoint),
    [`tasks of ${Spec.Name}`]: tally(slots.flatMap(describeSlot)),
    [`history of ${Spec.Name}`]: tally(slots.map(describeHistory)),
  };
}

/** Describes the managers' nodes, networks, services and tasks. */
export function describeSwarm(state) {
  const nodes = state.nodes.map(
    ({ Description, Status, Spec }) =>
      `${Description.Hostname} ${Status.State} ${Spec.Availability} ${JSON.stringify(Spec.Labels)}`,
  );
  const networks = state.networks
    .filter(({ Scope }) => Scope === 'swarm')
    .map(({ Name, Attachable, Internal }) => `${Name}${Attachable ? '+attachable' : ''}${Internal ? '+internal' : ''}`);

  return Object.assign(
    { nodes: nodes.sort().join(', '), networks: networks.sort().join(' ') },
    ...state.services.map((service) => describeService(state, service)),
  );
}

export const isTask = ({ Labels }) => Boolean(Labels['com.docker.swarm.task.id']);

/** Describes the containers that don't belong to a service. */
export function describeContainers(containers) {
  const describe = ({ Names, node, State, NetworkSettings }) => {
    const networks = Object.entries(NetworkSettings.Networks).map(
      ([name, { IPAddress }]) => `${name}${IPAddress ? '' : ' (no address)'}`,
    );
    return [`container ${Names[0].slice(1)} on ${node}`, `${State} [${networks.sort()}]`];
  };
  return Object.fromEntries(containers.filter((container) => !isTask(container)).map(describe));
}

/** Describes a command's result. The order of its lines is chance, because `docker stack` walks through a map. */
export function describeResult({ status, out, err }) {
  const sortLines = (text) => maskIDs(text).split('\n').filter(Boolean).sort().join(' | ');
  return { status: String(status), stdout: sortLines(out), stderr: sortLines(err) };
}

/** Returns true while a task is on its way to another state. A task on a node that is down can't move. */
export function hasMovingTask(state) {
  const down = new Set(state.nodes.filter(({ Status }) => Status.State === 'down').map(({ ID }) => ID));
  const moves = (task) => !hasEnded(task) && !findsNoNode(task) && !keepsRunning(task) && !down.has(task.NodeID);

  const slots = state.services.flatMap((service) => (isEndlessJob(state, service) ? [] : listSlots(state, service)));
  const isLeaving = (task) => task.ServiceID && task.DesiredState === 'remove' && !down.has(task.NodeID);
  return state.tasks.some(isLeaving) || slots.some((slot) => !findLoop(slot) && slot.some(moves));
}
