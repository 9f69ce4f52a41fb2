/**
 * Measures the map of 600 running services, from opening the swarm to the finished layout: first of the outline, and then
 * of all results. The simulation and the trial have their own threads, as in the editor, and the trial's thread starts
 * cold. The page's painting isn't included.
 * Goals: five seconds, while the extension host stalls for less than 16 ms. Run `npm run package` first.
 */
import path from 'node:path';
import { openInBackground } from '../src/client/background/open';
import { EngineClient } from '../src/client/engine-client';
import { InProcessTransport } from '../src/client/in-process';
import { TrialThread } from '../src/extension/thread/trials';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { LiveConnections } from '../src/views/connections/live-connections';
import { ClusterModel } from '../src/views/model/cluster-model';
import { stackNameOf } from '../src/views/model/rows/stack-rows';
import { MapHost } from '../src/views/topology/map/map-host';
import { MapModel } from '../src/views/topology/map/map-model';
import { estimateWidth } from '../src/views/topology/map/sizes';
import type { ShownConnection } from '../src/views/topology/protocol';
import { Meter } from './host-meter';
import type { Result } from './result';
import { deployShops } from './shops';

const rounds = 3;
const room = { width: 1_000, height: 600 };

/** Waits for the next connections, and sends them as the topology does. */
async function sendMap(model: ClusterModel, live: LiveConnections, expected: 'not checked' | 'works') {
  await new Promise<void>((done) => live.onDidChange(() => live.state.status !== 'outdated' && done()));
  const { tried: connections, note } = live.state;
  if (connections.length < 900 || connections.some(({ result }) => result !== expected))
    throw new Error(`the shops' connections don't all have the result "${expected}". ${note}`);

  const services = model.objects.services.values().map((own) => ({ name: own.Spec.Name, stack: stackNameOf(own) }));
  const shown: ShownConnection[] = [];
  await new Promise<void>((done) => {
    const host = new MapHost((message) => {
      JSON.stringify(message);
      if (message.kind === 'connections') shown.push(...message.connections);
      if (message.kind === 'map') done();
    });
    host.show({ connections, services });
  });
  return { shown, services };
}

async function openMap(client: EngineClient, meter: Meter, round: number) {
  const began = performance.now();
  const usage = process.cpuUsage();
  const thread = new TrialThread(path.resolve('dist/simulation-worker.js'));
  const model = new ClusterModel(client);
  const live = new LiveConnections({
    model,
    client,
    runTrial: (trial) => thread.run('tryLiveConnections', trial, nodeTimers),
  });

  const page = new MapModel(String, estimateWidth);
  const timeOf = async (stage: string, sent: ReturnType<typeof sendMap>) => {
    await meter.watch(`map ${round}, ${stage}`, () => sent);

    // The webview does this work, so it can't stall the extension host.
    const { shown, services } = await sent;
    page.update(shown, services);
    page.arrange(room);
    return performance.now() - began;
  };

  await model.start();
  const outline = await timeOf('outline', sendMap(model, live, 'not checked'));
  const results = await timeOf('results', sendMap(model, live, 'works'));

  const { user, system } = process.cpuUsage(usage);
  meter.count(`map ${round}: processor time of all threads`, (user + system) / 1e6, 's');
  live.dispose();
  model.stop();
  await thread.close();
  return { outline, results };
}

export default async function bench(): Promise<Result[]> {
  const simulation = await openInBackground({ config: { nodes: 10 }, paused: true });
  const client = new EngineClient(new InProcessTransport('', (request) => simulation.request('swarm-1', request)));
  await deployShops(client);
  await client.lab.step({ milliseconds: 10 * 60_000 });

  const meter = new Meter();
  const times: Awaited<ReturnType<typeof openMap>>[] = [];
  for (let round = 1; round <= rounds; round++) times.push(await openMap(client, meter, round));
  for (const stage of ['outline', 'results'] as const) {
    const ofStage = times.map((time) => time[stage]);
    meter.times(`map of 600 services, ${stage}`, 5_000, ofStage);
  }

  await simulation.close();
  return meter.results;
}
