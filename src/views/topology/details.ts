import type { ContainerSummary, Node, Service, Task } from '../../api';
import { isTerminal } from '../../api';
import { capitalized } from '../../formats/words';
import { isEncrypted, stateSince } from '../../observation/observation';
import { formatDateTime } from '../model/age';
import { assumedImageAdvice } from '../model/assumed-images';
import type { ClusterModel } from '../model/cluster-model';
import { formatPorts } from '../model/forms/ports';
import { t } from '../model/l10n';
import { resourceFacts } from '../model/resources';
import { subnetOf } from '../model/rows/network-rows';
import { hostname } from '../model/rows/node-rows';
import type { Row } from '../model/rows/rows';
import { describeUpdate, modeOf, networkName, replicasOf } from '../model/rows/service-rows';
import { nodeName, taskName } from '../model/rows/task-rows';
import type { MissingOn } from './model/feed';
import { serviceHealthFields } from './model/feed';
import type { Keys } from './model/keys';
import { treeRowForKey } from './object-rows';
import type { Action, Details, Fact } from './protocol';

type Line = readonly [name: string, text: string | undefined | false, key?: number];

/** Returns the facts and main actions for an object's details pane. Its menu has the other actions. */
export function detailsOf(
  model: ClusterModel,
  keys: Keys,
  key: number,
  missingOn: MissingOn = () => [],
): Details | undefined {
  const row = treeRowForKey(model, keys, key);
  const { nodes, services, networks, tasks, containers } = model.objects;
  const id = keys.objectOf(key)?.id ?? '';
  const make = (kind: string, title: string, lines: readonly Line[]): Details => ({
    key,
    kind,
    title,
    facts: lines.flatMap(([name, text, to]): Fact[] => (text ? [{ name, text, ...(to && { key: to }) }] : [])),
    actions: row ? actionsOf(row, model.simulated) : [],
  });
  const task = tasks.get(id);
  if (task) return make(t('Task'), taskName(model, task), taskLines(model, keys, task));
  const node = nodes.get(id);
  if (node) return make(t('Node'), hostname(node), nodeLines(model, node, missingOn));
  const service = services.get(id);
  if (service) return make(t('Service'), service.Spec.Name, serviceLines(model, keys, service));
  const container = containers.get(id);
  if (container && row) return make(t('Container'), row.label, containerLines(model, keys, container));
  const network = networks.get(id);
  if (!network) return undefined;
  return make(t('Network'), network.Name, [
    [t('Driver'), network.Driver],
    [t('Scope'), network.Scope],
    [t('Subnet'), subnetOf(network)],
    [t('Encrypted'), isEncrypted(network) && t('yes')],
    [t('Attachable'), network.Attachable && t('yes')],
    [t('Internal'), network.Internal && t('yes')],
    [t('Ingress'), network.Ingress && t('yes')],
  ]);
}

function taskLines(model: ClusterModel, keys: Keys, task: Task): Line[] {
  const { Status, DesiredState } = task;
  const over = isTerminal(Status.State);
  return [
    [t('State'), capitalized(Status.State)],
    [t('Desired state'), DesiredState !== Status.State && capitalized(DesiredState)],
    [t('Error'), Status.Err],
    [t('Best node'), model.health.shortfallOf(task)],
    [t('Message'), Status.State !== 'running' && Status.Message !== Status.State && Status.Message],
    [t('Since'), formatDateTime(stateSince(task))],
    [t('Exit code'), over && String(Status.ContainerStatus?.ExitCode ?? 0)],
    [t('Service'), model.objects.services.get(task.ServiceID ?? '')?.Spec.Name, keys.find(task.ServiceID)],
    [t('Node'), nodeName(model, task.NodeID), keys.find(task.NodeID)],
    [t('Image'), task.Spec.ContainerSpec?.Image?.replace(/@.*$/, '')],
    [t('Assumption'), model.assumed.has(task.Spec.ContainerSpec) && assumedImageAdvice()],
    ...(task.NetworksAttachments ?? []).map(
      ({ Network, Addresses = [] }): Line => [Network.Spec.Name, Addresses.join(', '), keys.find(Network.ID)],
    ),
    [t('Host ports'), formatPorts(Status.PortStatus?.Ports ?? [])],
    [t('Container'), Status.ContainerStatus?.ContainerID?.slice(0, 12)],
  ];
}

function containerLines(model: ClusterModel, keys: Keys, container: ContainerSummary): Line[] {
  const { State, Created, Image, Command, Ports, NetworkSettings } = container;
  const ports = Ports.filter(({ PublicPort }) => PublicPort).map(
    ({ PublicPort, PrivatePort, Type }) => `${PublicPort}:${PrivatePort}/${Type}`,
  );
  return [
    [t('State'), capitalized(State)],
    [t('Created'), formatDateTime(new Date(Created * 1_000).toISOString())],
    [t('Image'), Image],
    [t('Command'), Command],
    [
      t('Node'),
      model.nodeName,
      keys.find(model.objects.nodes.values().find((node) => hostname(node) === model.nodeName)?.ID),
    ],
    ...Object.entries(NetworkSettings.Networks).map(
      ([name, { NetworkID, IPAddress }]): Line => [name, IPAddress || t('no address'), keys.find(NetworkID)],
    ),
    [t('Ports'), [...new Set(ports)].join(', ')],
    [t('Container'), container.Id.slice(0, 12)],
  ];
}

function nodeLines(model: ClusterModel, node: Node, missingOn: MissingOn): Line[] {
  const { Spec, Status, Description, ManagerStatus } = node;
  const labels = Object.entries(Spec.Labels ?? {}).map(([name, value]) => `${name}=${value}`);
  return [
    [t('Fault'), model.faults.of(hostname(node))?.text],
    [t('Missing DNS records'), missingOn(hostname(node)).join(', ')],
    [t('Role'), ManagerStatus?.Leader ? t('manager, leader') : Spec.Role === 'manager' ? t('manager') : t('worker')],
    [t('State'), capitalized(Status.State)],
    [t('Message'), Status.Message],
    [t('Availability'), capitalized(Spec.Availability)],
    [t('Address'), Status.Addr || ManagerStatus?.Addr],
    [t('Engine'), Description.Engine?.EngineVersion],
    ...resourceFacts(model.objects, node),
    [t('Labels'), labels.join(', ')],
  ];
}

function serviceLines(model: ClusterModel, keys: Keys, service: Service): Line[] {
  const { Spec, Endpoint } = service;
  const vips = new Map((Endpoint.VirtualIPs ?? []).map(({ NetworkID, Addr }) => [NetworkID, Addr]));
  const targets = (Spec.TaskTemplate.Networks ?? []).map(({ Target = '' }) => Target);
  return [
    [t('Problem'), serviceHealthFields(model, service.ID).sickness],
    ...listServiceFacts(model, service),
    ...[...new Set([...targets, ...vips.keys()])].map(
      (id): Line => [t('Network'), [networkName(model, id), vips.get(id)].filter(Boolean).join(' · '), keys.find(id)],
    ),
  ];
}

/** Lists the facts that the map's details and a service's page share. */
export function listServiceFacts(model: ClusterModel, service: Service): Line[] {
  const { Spec, Endpoint, UpdateStatus } = service;
  return [
    [t('Best node'), model.health.shortfallOfService(service.ID)],
    [t('Mode'), modeOf(service)],
    [t('Replicas'), replicasOf(model, service)],
    [t('Image'), Spec.TaskTemplate.ContainerSpec?.Image?.replace(/@.*$/, '')],
    [t('Assumption'), model.assumed.has(Spec.TaskTemplate.ContainerSpec) && assumedImageAdvice()],
    [t('Update'), UpdateStatus && describeUpdate(UpdateStatus)],
    [t('Ports'), formatPorts(Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? [])],
    [t('Endpoint mode'), Spec.EndpointSpec?.Mode ?? 'vip'],
  ];
}

/** Returns the most common actions for a tree row, chosen by its `context` tags. */
function actionsOf({ context }: Row, simulated: boolean): Action[] {
  const offers: readonly (readonly [RegExp, string, string, boolean?])[] = [
    [/ service replicated /, 'scaleService', t('Scale')],
    [/ service /, 'updateImage', t('Update Image')],
    [/ service /, 'showLogs', t('Logs')],
    [/ service /, 'showService', t('Open Page')],
    [/ task /, 'explainTask', t('Why Here?')],
    [/ task /, 'showLogs', t('Logs')],
    [/ task .*container /, 'openShell', t('Shell')],
    [/^ container running /, 'openShell', t('Shell')],
    [/^ container /, 'showLogs', t('Logs')],
    [/ node \w+ (active|pause) /, 'drainNode', t('Drain')],
    [/ node \w+ (pause|drain) /, 'activateNode', t('Activate')],
    [/ node .*cut /, 'healFault', t('Heal'), true],
    [/ node .*off /, 'powerOnNode', t('Power On'), true],
    [/ node (?!.*off )/, 'powerOffNode', t('Power Off'), true],
    [/ network /, 'inspect', t('Inspect')],
  ];
  return offers
    .filter(([pattern, , , lab]) => pattern.test(context) && (simulated || !lab))
    .map(([, id, title]) => ({ id, title }));
}
