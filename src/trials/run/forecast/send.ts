// Sends requests that were written for a swarm to its copy, whose objects have other IDs and versions.
import type { ServiceSpec } from '../../../api';
import { messageOf } from '../../../api/errors';
import type { EngineClient } from '../../../client/engine-client';
import { refusalOf } from '../../../client/transport';
import type { ClusterView } from '../../../stack/checks';
import { isPredefined } from '../../../stack/compare/predefined';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { WriteRequest } from './requests';
import { createdID, subjectOf } from './requests';

/** The virtual milliseconds in which a removed service's tasks leave their networks. */
const leavingTime = 60_000;

/** Sends each request to the copy of the connected manager, and returns the refusals. */
export async function sendToCopy(
  trial: TrialCluster,
  cluster: ClusterView,
  requests: readonly WriteRequest[],
): Promise<string[]> {
  const machine = trial.swarm.store.get('node', cluster.manager?.nodeID ?? '')?.Description?.Hostname;
  const client = machine ? trial.clientOf(machine) : trial.client;
  const ids = await copyIDs(trial, client, cluster);
  const translate = (text: string) => text.replace(/\b[a-z0-9]{25,64}\b/g, (id) => ids.get(id) ?? id);
  const refusals: string[] = [];
  for (const [index, { method, ...given }] of requests.entries()) {
    const path = translate(given.path);
    const body: unknown = given.body && JSON.parse(translate(JSON.stringify(given.body)));
    const request = { method, path: await prepare(trial, client, { method, path, body }), body };
    let answer = await client.transport.request(request);
    // Retry a network's removal after its last task has left, as the real commands do.
    if (answer.status >= 400 && /in use by task|active endpoints/.test(JSON.stringify(answer.body))) {
      await trial.pass(leavingTime);
      answer = await client.transport.request(request);
    }
    const { ID, Id = ID } = (answer.body ?? {}) as { ID?: string; Id?: string };
    if (Id) ids.set(createdID(index), Id);
    if (answer.status < 400) continue;
    const refusal = refusalOf(request, answer.status, answer.body);
    // Throw instead of reporting "not found" as a refusal, because the copy lacks some objects, such as a node's own
    // macvlan networks.
    if (answer.status === 404 && refusals.length === 0) throw refusal;
    refusals.push(messageOf(refusal).replace(/\b[a-z0-9]{25}\b/g, (id) => nameOf(trial, id)));
  }
  return refusals;
}

function nameOf({ swarm: { store } }: TrialCluster, id: string): string {
  const object = store.get('service', id) ?? store.get('network', id);
  return object?.Spec.Name ?? store.get('node', id)?.Description?.Hostname ?? id;
}

/** Maps the IDs of the swarm's objects to those of their copies. Nodes and tasks keep their IDs. */
async function copyIDs(trial: TrialCluster, client: EngineClient, cluster: ClusterView): Promise<Map<string, string>> {
  const { store } = trial.swarm;
  const ids = new Map<string, string>();
  for (const kind of ['service', 'secret', 'config'] as const)
    for (const { ID, Spec } of cluster[`${kind}s`] ?? []) ids.set(ID, store.named(kind, Spec.Name)?.ID ?? ID);
  const networks = new Map((await client.networks.list()).map(({ Id, Name }) => [Name, Id]));
  for (const { Id, Name } of cluster.networks ?? [])
    ids.set(Id, isPredefined(Name) ? Name : (networks.get(Name) ?? Id));
  return ids;
}

/**
 * Creates the objects that a request expects in the copy, and returns the request's path with the copy's object
 * version.
 */
async function prepare(trial: TrialCluster, client: EngineClient, request: WriteRequest): Promise<string> {
  const { store } = trial.swarm;
  const { kind, id = '' } = subjectOf(request);
  const service = store.get('service', id);
  if (kind === 'volumes' && id) await client.volumes.create(id);
  for (const spec of kind === 'services' ? [request.body as ServiceSpec | undefined, service?.PreviousSpec] : [])
    trial.provideImage(spec?.TaskTemplate.ContainerSpec?.Image ?? '');
  const version = (store.get('service', id) ?? store.get('node', id))?.Version.Index;
  return request.path.replace(/(?<=[?&]version=)\d+/, String(version));
}
