import { describe, expect, it } from 'vitest';
import type { Service, Task } from '../../api';
import { english } from '../../formats/message';
import { broken, connection } from '../report/testing/plans';
import type { TriedConnection } from './connection';
import { bind, serviceOf, taskOf } from './manager/testing/facts';
import { hasOtherAliases, OriginalSwarm } from './original';
import { withOutdatedTasks } from './outdated-tasks';

const versionOf = (name: string, version: number) => serviceOf(name, { Env: [`VERSION=${version}`] });
const inUpdate = (name: string, State: string) => ({ ...versionOf(name, 2), UpdateStatus: { State } }) as Service;
const pending = (Err?: string) => ({ ...taskOf(versionOf('web', 2)), Status: { State: 'pending', Err } }) as Task;

it.each([
  ['has paused', 1, 'paused', pending()],
  ['waits for a node', 1, 'updating', pending('no suitable node')],
  ['is on its way', 0, 'updating', pending()],
  ['is complete', 0, 'completed', pending('no suitable node')],
])('an update that %s leaves %i outdated tasks', (_, count, state, next) => {
  const web = inUpdate('web', state);
  const tasks = [taskOf(versionOf('web', 1)), taskOf(web), next];
  expect(new OriginalSwarm({ services: [web], tasks }, false).outdatedTasksOf(web)).toHaveLength(count);
});

describe('a connection that fails with the settings before a paused update', () => {
  /** The update of `paused` has left tasks of these versions. */
  async function explainedCause(
    paused: string,
    versions: readonly number[],
    earlier: TriedConnection,
    present = connection('web', 'db'),
  ) {
    const tasks = versions.map((version) => taskOf(versionOf(paused, version)));
    const swarm = new OriginalSwarm({ services: [inUpdate(paused, 'paused')], tasks }, false);
    const { kind } = earlier;
    const [tried] = await withOutdatedTasks(swarm, [{ ...present, kind }], async () => [earlier]);
    return tried?.cause && english(tried.cause);
  }
  const failed = broken('web', 'db', { code: 'no-shared-network' });

  it('fails for a client with one old task, or a server with only old ones', async () => {
    expect(await explainedCause('web', [1, 2], failed)).toMatch(
      /^The update of web has stopped, and 1 of its 2 .* db is deaf\.$/,
    );
    expect(await explainedCause('db', [1, 1], failed)).toMatch(/^The update of db has stopped, and 2 of its 2/);
  });

  it("fails beside a server's new tasks only if the old ones get requests too", async () => {
    expect(await explainedCause('db', [1, 2], failed)).toBeUndefined();
    expect(await explainedCause('web', [1, 2], { ...failed, kind: 'port' })).toBeUndefined();
    expect(await explainedCause('db', [1, 2], { ...failed, code: 'port-not-served' })).toContain('1 of its 2');
  });

  it("doesn't replace a failure of the present settings, and isn't an open result", async () => {
    expect(await explainedCause('web', [1], failed, failed)).toBe('db is deaf.');
    expect(await explainedCause('web', [1], { ...failed, result: 'not checked' })).toBeUndefined();
  });
});

it('a swarm without outdated tasks needs no second copy', async () => {
  const second = () => Promise.reject(new Error('a second copy'));
  expect(await withOutdatedTasks(new OriginalSwarm({}, false), [], second)).toEqual([]);
});

it('a connection to a server without any task is not checked, unless another server answers', () => {
  const services = [serviceOf('db'), serviceOf('spare')];
  const swarm = new OriginalSwarm({ services, tasks: [taskOf(serviceOf('spare'))] }, false);

  expect(swarm.confirm(connection('web', 'db'))).toMatchObject({ result: 'not checked', code: 'no-task' });
  expect(swarm.confirm(connection('web', 'db', { leadsTo: ['db', 'spare'] })).result).toBe('works');
});

it("a service's bound files are worth a copy only if the swarm is simulated", () => {
  const app = serviceOf('app', { Mounts: [bind('/etc/app')] });
  const copied = (isSimulated: boolean) =>
    new OriginalSwarm({ services: [app] }, isSimulated).select(new Map([[app, []]]), 10).copied;
  expect([copied(true), copied(false)]).toEqual([[app], []]);
});

it('a service that changes its networks keeps no old alias', () => {
  const on = (Target: string, alias: string) =>
    serviceOf('app', {}, { TaskTemplate: { Networks: [{ Target, Aliases: [alias] }] } });
  expect(hasOtherAliases({ ...on('a', 'new'), PreviousSpec: on('a', 'old').Spec })).toBe(true);
  expect(hasOtherAliases({ ...on('b', 'new'), PreviousSpec: on('a', 'old').Spec })).toBe(false);
});
