import { materializeBytes } from '../../../formats/lazy-bytes';
import type { Cluster } from '../cluster';
import type { EngineResponse } from '../http';
import { ApiServer } from '../request/api-server';
import { engineFor } from '../request/engine-for';
import { allRoutes } from '../routes';

const decoder = new TextDecoder();

// biome-ignore lint/suspicious/noExplicitAny: tests look at many shapes of answers
type Json = any;

/** A test client that reads a cluster through the API without advancing time. */
export class ClusterReader {
  readonly #apiServer = new ApiServer(allRoutes());

  constructor(readonly cluster: Cluster) {}

  /** Returns a response with its stream's immediate output, or `waits` if there is no response yet. */
  async ask(node: string, method: string, path: string, body?: unknown): Promise<Json> {
    const request = { method, path, body, headers: { 'content-type': 'application/json' } };
    const engine = engineFor(this.cluster, node, request);
    const answer = this.#apiServer.open(engine, request).begin(request);
    const response = await Promise.race([answer, microtasks()]);
    return response ? { status: response.status, ...this.#content(response) } : 'waits';
  }

  #content({ json, text, bytes, stream }: EngineResponse): Json {
    const written: string[] = [];
    stream?.({
      write: (chunk) => written.push(typeof chunk === 'string' ? chunk : decoder.decode(chunk)),
      end: () => {},
      onClose: () => {},
    });
    return structuredClone({
      json,
      text,
      bytes: bytes && decoder.decode(materializeBytes(bytes)),
      written: written.join(''),
    });
  }

  /** Returns everything that clients can read, keyed by node and path. */
  async everything(): Promise<Record<string, Json>> {
    const found: Record<string, Json> = {};
    const get = async (node: string, path: string): Promise<Json> => {
      const answer = await this.ask(node, 'GET', path);
      found[`${node} ${path}`] = answer;
      return answer.json ?? [];
    };
    const [first] = this.cluster.engines;
    if (!first) return found;
    for (const path of ['/lab/nodes', '/lab/containers', '/lab/faults', '/lab/upstream', '/lab/docker'])
      await get(first.name, path);
    for (const { name, power } of this.cluster.engines) {
      await get(name, `/lab/nodes/${name}/networkdb`);
      if (power === 'on') await this.#engine(name, get, found);
    }
    return found;
  }

  async #engine(
    node: string,
    get: (node: string, path: string) => Promise<Json>,
    found: Record<string, Json>,
  ): Promise<void> {
    for (const path of ['/_ping', '/info', '/version', '/swarm', '/swarm/unlockkey', '/nodes', '/secrets', '/configs'])
      await get(node, path);
    await get(node, '/plugins');
    await get(node, '/system/df');
    await get(node, `/events?since=0&until=${this.cluster.sim.now / 1_000_000}`);
    const services = await get(node, '/services?status=true');
    for (const { ID } of list(services)) await get(node, `/services/${ID}/logs?stdout=1&stderr=1&timestamps=1`);
    await get(node, '/tasks');
    for (const { Id } of list(await get(node, '/networks'))) await get(node, `/networks/${Id}?verbose=true`);
    for (const { Name } of list((await get(node, '/volumes')).Volumes)) await get(node, `/volumes/${Name}`);
    for (const { Id } of list(await get(node, '/images/json?all=1&digests=1'))) {
      await get(node, `/images/${Id}/json`);
      await get(node, `/images/${Id}/history`);
    }
    const containers = list(await get(node, '/containers/json?all=1&size=1'));
    for (const { Id, State, Names } of containers) {
      const { ExecIDs } = await get(node, `/containers/${Id}/json?size=1`);
      for (const id of list(ExecIDs)) await get(node, `/exec/${id}/json`);
      await get(node, `/containers/${Id}/changes`);
      await get(node, `/containers/${Id}/logs?stdout=1&stderr=1&timestamps=1`);
      await get(node, `/containers/${Id}/export`);
      if (State !== 'running') continue;
      // Compare only the first process, because a restore restarts the others.
      const top = await this.ask(node, 'GET', `/containers/${Id}/top`);
      found[`${node} first process of ${Id}`] = top.json?.Processes[0];
      for (const name of [...(services.map?.(({ Spec }: Json) => Spec.Name) ?? []), Names[0].slice(1), 'docker.com'])
        for (const asked of [name, `tasks.${name}`]) await get(node, `/lab/dns?from=${Id}&name=${asked}`);
    }
  }
}

/** Waits enough promise ticks for any response that doesn't need virtual time. */
async function microtasks(): Promise<undefined> {
  for (let turn = 0; turn < 50; turn++) await undefined;
}

const list = (value: Json): Json[] => (Array.isArray(value) ? value : []);
