import type { ServiceSpec } from '../../../api';
import { listFilters } from '../../../api';
import type { StoredService } from '../../swarm/objects';
import { pullsAnonymously, withPullOptions } from '../../swarm/pull-options';
import { convertServiceSpec } from '../convert/service';
import { serviceForVersion } from '../convert/service-version';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { projectService } from '../projection/service';
import { anyPrefix, checkFilterKeys, matchesFilter, matchLabels, parseFilters, readFlag } from '../router/filters';
import type { NodeRoute } from './answers';
import { created, emptyOk, ok, reads, readVersion, writes } from './answers';
import { authorizationOf } from './images-make';
import { lookup } from './lookup';

export const serviceRoutes: readonly NodeRoute[] = [
  reads('GET', '/services', list),
  writes('POST', '/services/create', ({ engine, json, apiVersion, request }) => {
    const given = serviceForVersion(json<ServiceSpec>('service'), apiVersion, engine.profile);
    const swarm = engine.manager();
    const spec = convertServiceSpec(given, swarm.store, engine.network, swarm.random, engine.profile.name);
    const service = swarm.control.createService(withLogin(spec, !authorizationOf(request.headers)));
    return created({ ID: service.ID, ...(engine.profile.showsMore ? { Warnings: null } : {}) });
  }),
  reads('GET', '/services/{id}', ({ engine, params, query }) => {
    const insertDefaults = readFlag(query, 'insertDefaults');
    const { store, control } = engine.manager();
    const { ID } = lookup(store, 'service', params.id!);
    return ok(projectService(control.getService(ID, { insertDefaults })));
  }),
  writes('POST', '/services/{id}/update', update),
  writes('DELETE', '/services/{id}', ({ engine, params }) => {
    const swarm = engine.manager();
    swarm.control.removeService(lookup(swarm.store, 'service', params.id!).ID);
    return emptyOk;
  }),
];

function list({ engine, query }: RouteContext<NodeEngine>) {
  const filters = parseFilters(query, engine.profile, 400);
  const withStatus = readFlag(query, 'status');
  const { store, control } = engine.manager();
  checkFilterKeys(filters, listFilters.services, engine.profile.oldWords);
  const services: StoredService[] = [];
  for (const service of store.all('service')) {
    if (
      anyPrefix(filters, 'id', service.ID) &&
      anyPrefix(filters, 'name', service.Spec.Name) &&
      matchLabels(filters, 'label', service.Spec.Labels) &&
      matchesFilter(filters, 'mode', (mode) => mode === modeOf(service)) &&
      matchesFilter(filters, 'runtime', (runtime) => runtime === (service.Spec.TaskTemplate.Runtime || 'container'))
    ) {
      services.push(service);
    }
  }
  const statuses = withStatus ? control.listServiceStatuses(services.map(({ ID }) => ID)) : undefined;
  return ok(services.map((service) => projectService(service, statuses?.get(service.ID))));
}

function modeOf({ Spec: { Mode } }: StoredService): string {
  if (Mode?.Global) return 'global';
  if (Mode?.ReplicatedJob) return 'replicated-job';
  return Mode?.GlobalJob ? 'global-job' : 'replicated';
}

function update({ engine, params, query, json, apiVersion, request }: RouteContext<NodeEngine>) {
  const given = serviceForVersion(json<ServiceSpec>('service'), apiVersion, engine.profile);
  const version = readVersion(query, 'service');
  const swarm = engine.manager();
  const spec = convertServiceSpec(given, swarm.store, engine.network, swarm.random, engine.profile.name);
  const service = lookup(swarm.store, 'service', params.id!);
  const from = query.get('registryAuthFrom') ?? '';
  if (!['', 'spec', 'previous-spec'].includes(from)) {
    if (engine.profile.namesQueryFaults) throw new EngineError(400, `invalid registryAuthFrom '${from}'`);
    throw new EngineError(500, 'unsupported registryAuthFrom value');
  }
  if (from === 'previous-spec' && !service.PreviousSpec)
    throw new EngineError(500, 'service does not have a previous spec');
  const rollback = query.get('rollback') ?? '';
  if (rollback !== '' && rollback !== 'none' && rollback !== 'previous') {
    throw new EngineError(500, `unrecognized rollback option ${rollback}`);
  }
  // An update without `X-Registry-Auth` keeps the service's existing login.
  const before = (from === 'previous-spec' ? service.PreviousSpec! : service.Spec).TaskTemplate;
  const isAnonymous = request.headers?.['x-registry-auth']
    ? !authorizationOf(request.headers)
    : pullsAnonymously(before);
  swarm.control.updateService(service.ID, version, withLogin(spec, isAnonymous), {
    rollback: rollback === 'previous',
  });
  return ok({ Warnings: null });
}

function withLogin(spec: ServiceSpec, isAnonymous: boolean): ServiceSpec {
  return { ...spec, TaskTemplate: withPullOptions(spec.TaskTemplate, isAnonymous) };
}
