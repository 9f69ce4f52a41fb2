// A machine that deploys to a simulated swarm, without the plan and without real time.
import { afterAll } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import type { Transport, TransportRequest } from '../../client/transport';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack } from '../../stack/deploy/deploy';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { TrialCluster } from '../../trials/copy/trial-cluster';
import type { ReleaseDialogs, Session, WaitOutcome } from '../deploy';
import { deployRelease } from '../deploy';
import { readHistory } from '../history';
import { loadForDeployment } from '../load/load';
import type { Release, ReleaseSettings } from '../release';
import { makeRelease } from '../release';
import type { RollbackTarget } from '../rollback';
import { findTarget, makeRollback } from '../rollback';
import type { SavedStates } from '../saved-states';

export interface Way extends Partial<ReleaseSettings> {
  readonly client?: EngineClient;
  readonly outcome?: WaitOutcome;
  readonly dialogs?: Partial<ReleaseDialogs>;
  readonly session?: Partial<Session>;
  readonly saved?: SavedStates;
  /** The files beside the stack file, by name. */
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
}

export async function openSwarm() {
  const trial = await TrialCluster.open({ host: nodeTimers });
  afterAll(() => trial.close());
  const { client } = trial;
  const clock = { now: () => trial.now, sleep: (milliseconds: number) => trial.pass(milliseconds) };
  let stackCount = 0;

  function load(file: object, { files = {}, env = {} }: Way = {}) {
    const all: Record<string, string> = { 'stack.yml': JSON.stringify(file), ...files };
    const read = async (path: string) => {
      const text = all[path.replace('/here/', '')];
      return text === undefined ? Promise.reject(new Error(`no file ${path}`)) : new TextEncoder().encode(text);
    };
    return loadForDeployment(['stack.yml'], { folder: '/here', env, read });
  }

  async function carryOut(release: Release, way: Way) {
    const through = way.client ?? client;
    const session = { client: through, clock, sender: 'ann@laptop', ...way.session };
    const wait = () => trial.pass(60_000).then(() => way.outcome ?? 'well');
    return deployRelease(session, release, await release.prepare(through), { wait, ...way.dialogs });
  }

  function newStack(name = `s${++stackCount}`) {
    const history = async (way: Way = {}) => readHistory(await readCluster(client), name, way.saved);
    const settings = {
      prune: true,
      resolveImage: 'never',
      registry: new Map(),
      loginOf: undefined,
      commit: undefined,
    } as const;
    const release = async (file: object, way: Way = {}) =>
      makeRelease(await load(file, way), await history(way), { ...settings, ...way });
    const rollback = async (to: RollbackTarget, way: Way = {}) => {
      const before = await history(way);
      return makeRollback(before, findTarget(before, to), way.loginOf);
    };

    return {
      name,
      history,
      release,
      rollback,
      deploy: async (file: object, way: Way = {}) => carryOut(await release(file, way), way),
      rollBack: async (to: RollbackTarget, way: Way = {}) => carryOut(await rollback(to, way), way),
      async deployWithDocker(file: object, way: Way = {}) {
        const { loaded, read } = await load(file, way);
        await deployStack(
          client,
          loaded.config,
          { stack: name, prune: true, resolveImage: 'never' },
          { read, out() {}, err() {} },
        );
      },
      /** Sets a variable, as `docker service update --env-add` does. */
      async hotfix(key: string, pair: string) {
        const { ID, Version, Spec } = await client.services.inspect(`${name}_${key}`);
        const { ContainerSpec } = Spec.TaskTemplate;
        const others = ContainerSpec?.Env?.filter((one) => one.split('=')[0] !== pair.split('=')[0]) ?? [];
        const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec: { ...ContainerSpec, Env: [...others, pair] } };
        await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
      },
      /** Reads the swarm itself, and returns words such as `web:1 MODE=x`. */
      async describe() {
        const services = await client.services.list({ filters: { label: [`com.docker.stack.namespace=${name}`] } });
        const containers = services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec);
        return containers
          .map((one) => [one?.Image?.replace('acme/', ''), ...(one?.Env ?? [])].join(' '))
          .sort()
          .join(', ');
      },
      results: async () => (await history()).records.map(({ number, result }) => `${number} ${result}`),
    };
  }

  /** Returns a client that calls `change` before each request. If that returns an answer or throws, the engine gets nothing. */
  function intercept(change: (request: TransportRequest) => unknown): EngineClient {
    const request: Transport['request'] = async (asked) =>
      ((await change(asked)) as Awaited<ReturnType<Transport['request']>> | undefined) ??
      client.transport.request(asked);
    const refuse = () => Promise.reject(new Error('no stream'));
    return new EngineClient({ label: 'intercepted', request, open: refuse, hijack: refuse, close() {} });
  }

  /** Returns a client that dies at a write, before or after the engine has got it. Without `isKilled`, it loses only that one. */
  function dropAt(position: number, arrives: boolean, isKilled = true): EngineClient {
    let writes = 0;
    return intercept(async (request) => {
      const isCut = request.method !== 'GET' && writes++ === position;
      if (isCut && arrives) await client.transport.request(request);
      if (isCut || (isKilled && writes > position)) throw new Error('socket hang up');
    });
  }

  return { trial, client, clock, newStack, carryOut, intercept, dropAt };
}

/** Returns a stack file whose services have these tags, and no tasks. */
export const tagged = (tags: Readonly<Record<string, number | undefined>>, more: object = {}) => ({
  services: Object.fromEntries(
    Object.entries(tags).map(([name, tag]) => [
      name,
      { image: `acme/${name}:${tag}`, deploy: { replicas: 0 }, ...more },
    ]),
  ),
});
