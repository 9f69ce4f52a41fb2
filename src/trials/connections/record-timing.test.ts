import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import type { Services } from './testing/stacks';
import { client, openSwarm, whoami } from './testing/stacks';
import { compareAroundChange } from './try-all';

const on = (node: string) => ({ placement: { constraints: [`node.hostname==${node}`] } });

interface Setup {
  readonly host?: string;
  readonly replicas?: number;
  readonly app?: object;
  readonly others?: Services;
  readonly profile?: '29';
}

/** Gives a server an alias, and lets its client use that in the same deployment. */
async function addAlias({ host = 'api', replicas = 3, app, others, profile }: Setup) {
  const services = (name: string, aliases: string[]) => ({
    ...others,
    app: client({ API_URL: `http://${name}` }, { ...app, deploy: on('swarm-1') }),
    blue: whoami({ networks: { default: { aliases } }, deploy: { ...on('swarm-2'), replicas } }),
  });
  const { trial, deploy } = await openSwarm(profile);
  await deploy(services('blue', []));
  const tryAfter = await compareAroundChange(trial);
  await deploy(services(host, ['api']));
  return tryAfter();
}

describe('an alias that a rolling update adds', () => {
  const slowToStop = { command: ['sleep', '1d'], stop_grace_period: '40s' };

  it.each<[string, Setup]>([
    ['before the old servers are gone', {}],
    ['after the old servers are gone', { app: slowToStop }],
    ['and asks with the network’s name', { app: slowToStop, host: 'api.s_default' }],
  ])('ORCH-125: is a doubt if the client’s node joins again %s', async (_, setup) => {
    const { connections, changes } = await addAlias(setup);
    expect(connections).toMatchObject([{ result: 'not checked' }]);
    expect(changes).toMatchObject([{ level: 'doubt' }]);
    expect(english(changes[0]!.message)).toContain('depends on timing');
  });

  it('fails if another task keeps the client’s node on the network', async () => {
    const { connections } = await addAlias({ others: { other: whoami({ deploy: on('swarm-1') }) } });
    expect(connections).toMatchObject([{ result: 'fails', code: 'stale-alias' }]);
  });

  it.each<[string, Setup]>([
    ['the only server stops first', { replicas: 1 }],
    ['the engine follows the tasks’ aliases', { profile: '29' }],
  ])('works if %s, as every node then learns it', async (_, setup) => {
    expect((await addAlias(setup)).connections).toMatchObject([{ result: 'works' }]);
  });
});
