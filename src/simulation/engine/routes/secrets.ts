import type { Config, ConfigSpec, Secret, SecretSpec } from '../../../api';
import { listFilters } from '../../../api';
import type { RouteContext } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { checkFilterKeys, matchLabels, parseFilters } from '../router/filters';
import type { NodeRoute } from './answers';
import { created, emptyOk, noContent, ok, reads, readVersion, writes } from './answers';
import { lookup } from './lookup';

type Kind = 'secret' | 'config';

/** The routes for secrets and configs. A secret's data is never returned (ORCH-7). */
export const secretRoutes: readonly NodeRoute[] = [...routesOf('secret'), ...routesOf('config')];

function routesOf(kind: Kind): readonly NodeRoute[] {
  const base = `/${kind}s`;
  return [
    reads('GET', base, (context) => list(context, kind)),
    writes('POST', `${base}/create`, ({ engine, json }) => {
      const spec = json<SecretSpec & ConfigSpec>(kind);
      const { control } = engine.manager();
      const object = kind === 'secret' ? control.createSecret(spec) : control.createConfig(spec);
      return created({ ID: object.ID });
    }),
    reads('GET', `${base}/{id}`, ({ engine, params }) =>
      ok(project(kind, lookup(engine.manager().store, kind, params.id!))),
    ),
    writes('DELETE', `${base}/{id}`, ({ engine, params }) => {
      const { control, store } = engine.manager();
      const { ID } = lookup(store, kind, params.id!);
      if (kind === 'secret') control.removeSecret(ID);
      else control.removeConfig(ID);
      return noContent;
    }),
    writes('POST', `${base}/{id}/update`, ({ engine, params, query, json }) => {
      const spec = json<SecretSpec & ConfigSpec>(kind);
      const version = readVersion(query, kind);
      const { control, store } = engine.manager();
      const { ID } = lookup(store, kind, params.id!);
      if (kind === 'secret') control.updateSecret(ID, version, spec);
      else control.updateConfig(ID, version, spec);
      return emptyOk;
    }),
  ];
}

function list({ engine, query }: RouteContext<NodeEngine>, kind: Kind) {
  const filters = parseFilters(query, engine.profile);
  const { store } = engine.manager();
  checkFilterKeys(filters, listFilters[`${kind}s`], engine.profile.oldWords);
  const found: (Secret | Config)[] = [];
  const valuesOf = (key: string) => (filters.get(key) ?? []).map((value) => value.toLowerCase());
  const [ids, prefixes, names] = ['id', 'name', 'names'].map(valuesOf) as [string[], string[], string[]];
  const isAny = ids.length + prefixes.length + names.length === 0;
  for (const object of store.all(kind)) {
    // The managers ignore the case of names (CTRL-17), and return objects that match any of these filters.
    const name = object.Spec.Name.toLowerCase();
    const fits =
      isAny ||
      ids.some((id) => object.ID.startsWith(id)) ||
      prefixes.some((prefix) => name.startsWith(prefix)) ||
      names.includes(name);
    if (fits && matchLabels(filters, 'label', object.Spec.Labels)) found.push(object);
  }
  return ok(found.map((object) => project(kind, object)));
}

function project(kind: Kind, object: Secret | Config): Secret | Config {
  const { Name, Labels, Data, Templating } = object.Spec;
  const driver = 'Driver' in object.Spec ? object.Spec.Driver : undefined;
  return {
    ID: object.ID,
    Version: object.Version,
    CreatedAt: object.CreatedAt,
    UpdatedAt: object.UpdatedAt,
    Spec: {
      Name,
      Labels: Labels ?? {},
      ...(kind === 'config' && Data !== undefined ? { Data } : {}),
      ...(driver ? { Driver: driver } : {}),
      ...(Templating ? { Templating } : {}),
    },
  };
}
