// A machine that runs `deploy` on a simulated swarm, without the plan and without real time.
import { afterAll } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import type { Transport, TransportRequest } from '../../client/transport';
import { english } from '../../formats/message';
import { defaultGate } from '../../problems/gate';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { deployStack } from '../../stack/deploy/deploy';
import { summarizeFacts } from '../../stack/releases/facts';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { TrialCluster } from '../../trials/copy/trial-cluster';
import type { JudgedSwarm } from '../../trials/doctor/judged';
import type { JudgedPlan } from '../../trials/plan/plan';
import type { DeployRequest } from '../deploy';
import { deploy } from '../deploy';
import { readHistory } from '../history';
import { loadForDeployment } from '../load/load';
import { addLook, lookAt } from '../look';
import type { ReleaseSettings } from '../release';
import { makeRelease } from '../release';
import { rollBack } from '../roll-back';
import { makeRollback } from '../rollback';
import type { Ending, Ports, RunEvent, Session, WaitOutcome, WaitRequest } from '../run';
import type { SavedStates } from '../saved-states';
import { awaitStack } from '../wait';
import type { RollbackTarget } from '../way-back';
import { findWayBack } from '../way-back';

export interface Way extends Partial<ReleaseSettings> {
  readonly client?: EngineClient;
  /** The result of each wait. A failure is one that the tasks don't show. With `real`, the tasks decide. */
  readonly outcome?: WaitOutcome | 'real';
  readonly wait?: (request: WaitRequest) => Promise<WaitOutcome>;
  readonly on?: { readonly [Kind in RunEvent['kind']]?: (event: Extract<RunEvent, { kind: Kind }>) => unknown };
  readonly signal?: AbortSignal;
  readonly request?: Partial<DeployRequest>;
  readonly surface?: Partial<Session & Ports>;
  readonly saved?: SavedStates;
  /** The files beside the stack file, by name. */
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
}

type Target = RollbackTarget | number;
const toTarget = (to: Target): RollbackTarget => (typeof to === 'number' ? { number: to } : to);

const statuses = { well: 0, abandoned: 0, failed: 1, unchecked: 2 };
const judgedAs = (outcome: WaitOutcome) =>
  ({
    status: statuses[outcome],
    judgements: outcome === 'failed' ? [{ outcome: 'stops', problem: { code: 'error-responses' } }] : [],
  }) as unknown as JudgedSwarm;

/** Turns the reason why a run hasn't begun into an error. */
function unlessRefused(ending: Ending | undefined): Ending {
  if (ending?.error && !ending.applied) throw ending.error;
  if (ending && ending.outcome !== 'refused') return ending;
  throw new Error(ending?.reason ? english(ending.reason) : 'refused');
}

export async function openSwarm(nodes = 3) {
  const trial = await TrialCluster.open({ host: nodeTimers, nodes });
  afterAll(() => trial.close());
  const { client } = trial;
  const sleep = (milliseconds: number) => trial.pass(milliseconds);
  const clock = { now: () => trial.now, sleep, repeat: () => ({ [Symbol.dispose]() {} }) };
  let stackCount = 0;

  function load(file: object, { files = {}, env = {} }: Way = {}) {
    const all: Record<string, string> = { 'stack.yml': JSON.stringify(file), ...files };
    const read = async (path: string) => {
      const text = all[path.replace('/here/', '')];
      return text === undefined ? Promise.reject(new Error(`no file ${path}`)) : new TextEncoder().encode(text);
    };
    return loadForDeployment(['stack.yml'], { folder: '/here', env, read });
  }

  /** It polls every three seconds, and makes no trial at its end. */
  const waitForTasks = (through: EngineClient, { stack, ...request }: WaitRequest) =>
    awaitStack(through, stack, {
      ...request,
      gate: defaultGate,
      ignored: [],
      clock: { now: clock.now, sleep: () => sleep(3_000) },
      isSilenced: async () => false,
      urls: [],
    });

  function makeSurface(way: Way): Session & Ports {
    const { client: through = client, outcome = 'well', signal = new AbortController().signal } = way;
    const wait = async (request: WaitRequest) => {
      if (outcome === 'real') return waitForTasks(through, request);
      return judgedAs(await (way.wait?.(request) ?? sleep(60_000).then(() => outcome)));
    };

    return {
      client: through,
      clock,
      sender: 'ann@laptop',
      readSwarm: () => readCluster(outcome === 'real' ? through : client),
      readSaved: async () => way.saved,
      readCommit: async () => ({ commit: way.commit, laterCommits: [] }),
      readLogins: async () => way.loginOf ?? (() => undefined),
      planRollback: async () => ({ judgements: [] }) as unknown as JudgedPlan,
      isSiteUp: async () => true,
      wait,
      confirm: async (question) => ('outdated' in question ? Promise.reject(question.outdated) : true),
      progress: (_, work) => work({ signal, tell: (event) => way.on?.[event.kind]?.(event as never) }),
      report() {},
      ...way.surface,
    };
  }

  const settingsOf = ({ outcome, request }: Way) =>
    ({
      gate: defaultGate,
      consent: 'given',
      timeout: 600_000,
      urls: [],
      detaches: outcome === 'abandoned',
      ...request,
    }) as const;

  function newStack(name = `s${++stackCount}`) {
    const history = async (way: Way = {}) => readHistory(await readCluster(client), name, way.saved);
    const settings = { prune: true, resolveImage: 'never', registry: new Map(), loginOf: undefined } as const;
    const release = async (file: object, way: Way = {}) =>
      makeRelease(await load(file, way), await history(way), { ...settings, commit: undefined, ...way });

    async function rollback(to: Target, way: Way = {}) {
      const read = await history(way);
      const look = lookAt(read, []);
      const found = findWayBack(addLook(read, look), toTarget(to), look);
      if ('text' in found) throw new Error(english(found));
      return makeRollback(addLook(read, look), found, way.loginOf);
    }

    async function deployFile(file: object, way: Way = {}) {
      const { prune, resolveImage, registry, loginOf } = { ...settings, ...way };
      const stacks = new Map([[name, await load(file, way)]]);
      const request = { stacks, prune, resolveImage, registry, loginOf, plan: async () => undefined };
      return unlessRefused(
        (await deploy({ ...request, failureAction: 'none', ...settingsOf(way) }, makeSurface(way)))[0],
      );
    }

    return {
      name,
      history,
      release,
      rollback,
      deploy: deployFile,
      rollBack: async (to: Target, way: Way = {}) =>
        unlessRefused(await rollBack({ ...settingsOf(way), stack: name, to: toTarget(to) }, makeSurface(way))),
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
      results: async () => (await history()).records.map((record) => `${record.number} ${summarizeFacts(record)}`),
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

  /**
   * Returns a client that dies at a write, before or after the engine has got it. Without `isKilled`, it loses only that
   * one. The release's record is write 0.
   */
  function dropAt(position: number, arrives: boolean, isKilled = true): EngineClient {
    let writes = 0;
    return intercept(async (request) => {
      const counts = request.method !== 'GET' && (writes > 0 || request.path === '/configs/create');
      const isCut = counts && writes++ === position;
      if (isCut && arrives) await client.transport.request(request);
      if (isCut || (isKilled && writes > position)) throw new Error('socket hang up');
    });
  }

  return { trial, client, clock, newStack, intercept, dropAt };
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
