import { onTestFinished, vi } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { EngineClient } from '../../../client/engine-client';
import type { Transport, TransportRequest } from '../../../client/transport';
import { deployStack } from '../../../stack/deploy/deploy';
import type { Services } from '../../../trials/connections/testing/stacks';
import { stackOf } from '../../../trials/connections/testing/stacks';
import { serviceRow } from '../../model/rows/service-rows';
import { Session } from '../../session';
import { createViewContext } from '../../view-context';
import { runInThisThread } from './run-trial';

/** Opens the views on a paused swarm for one test. With `isReal`, they find no `/lab` routes, as on a real engine. */
export async function openLiveSwarm(isReal = false) {
  const simulation = await openSimulation({ config: { nodes: 3 }, paused: true, remembers: true });
  const manager = simulation.transportFor('swarm-1');
  const direct = new EngineClient(manager);

  const requests: string[] = [];
  const seen = (request: TransportRequest) => {
    requests.push(`${request.method} ${request.path}`);
    return isReal ? { ...request, path: request.path.replace('/lab/', '/none/') } : request;
  };
  const transport: Transport = {
    label: manager.label,
    request: (request) => manager.request(seen(request)),
    open: (request) => manager.open(seen(request)),
    hijack: (request) => manager.hijack(seen(request)),
    close() {},
  };

  const session = new Session(async () => ({
    nodeNames: () => ['swarm-1'],
    transportFor: () => transport,
    close: () => simulation.close(),
  }));
  const runTrial = vi.fn(runInThisThread);
  const context = createViewContext(session, () => {}, runTrial);
  const { model, connections } = context;
  await model.start();
  onTestFinished(async () => {
    connections.dispose();
    model.stop();
    await session.close();
  });

  /** Advances the clock, and returns the results by client and host. */
  const pass = async (milliseconds = 0) => {
    if (milliseconds > 0) await direct.lab.step({ milliseconds });
    const { tried } = await connections.whenCurrent();
    return Object.fromEntries(tried.map(({ service, host, result }) => [`${service} ${host}`, result]));
  };

  return {
    ...context,
    direct,
    requests,
    runTrial,
    pass,
    async deploy(services: Services, milliseconds = 90_000) {
      const { loaded, read } = stackOf(services);
      await deployStack(direct, loaded.config, { stack: 's', prune: true }, { read, out() {}, err() {} });
      return pass(milliseconds);
    },
    row: (name: string) => serviceRow(model, model.objects.services.values().find(({ Spec }) => Spec.Name === name)!),
  };
}
