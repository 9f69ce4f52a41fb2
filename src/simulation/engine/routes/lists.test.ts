import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { defaultConfig } from '../config';
import { LiveCluster } from '../lifecycle/live-cluster';
import { nodeTimers } from '../listeners/host-timers';

let live: LiveCluster;

beforeEach(async () => {
  live = await LiveCluster.create({ config: { ...defaultConfig, profile: '20.10' }, host: nodeTimers, paused: true });
});

afterEach(() => live.close());

async function ask(method: string, path: string, body?: unknown): Promise<unknown> {
  const { json } = await live.request('swarm-1', {
    method,
    path,
    body,
    headers: { 'content-type': 'application/json' },
  });
  return json;
}

interface Listed {
  readonly ID: string;
  readonly Version: { readonly Index: number };
  readonly Spec: { readonly Name?: string };
  readonly Description?: { readonly Hostname: string };
}

async function names(kind: string, filters: object): Promise<(string | undefined)[]> {
  const found = (await ask('GET', `/${kind}?filters=${encodeURIComponent(JSON.stringify(filters))}`)) as Listed[];
  return found.map(({ Spec, Description }) => Description?.Hostname ?? Spec.Name).sort();
}

describe('filters of swarm lists in Docker 20.10', () => {
  it.each(['secrets', 'configs'])('API-22: %s are found by name without regard to case', async (kind) => {
    for (const Name of ['Key', 'keys', 'other']) await ask('POST', `/${kind}/create`, { Name, Data: 'YQ==' });
    expect(await names(kind, { name: ['KE'] })).toEqual(['Key', 'keys']);
  });

  it('API-22: in 20.10, an updated node matches the filter membership=pending instead of accepted', async () => {
    expect(await names('nodes', { membership: ['accepted'] })).toEqual(['swarm-1', 'swarm-2', 'swarm-3']);
    const node = (await ask('GET', '/nodes/swarm-2')) as Listed;
    await ask('POST', `/nodes/${node.ID}/update?version=${node.Version.Index}`, node.Spec);
    expect(await names('nodes', { membership: ['accepted'] })).toEqual(['swarm-1', 'swarm-3']);
    expect(await names('nodes', { membership: ['pending'] })).toEqual(['swarm-2']);
  });
});
