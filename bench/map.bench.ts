/**
 * Measures the map of 600 running services, from opening the swarm to the finished layout. The simulation and the trial
 * have their own threads, as in the editor, and the trial's thread starts cold. The page's painting isn't included.
 * Goals: five seconds, while the extension host stalls for less than 16 ms. Run `npm run build` first.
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

/** Waits for the first results, and sends them as the topology does. */
async function sendMap(model: ClusterModel, live: LiveConnections) {
  await new Promise<void>((done) => live.onDidChange(() => live.state.status !== 'outdated' && done()));
  const { tried: connections, note } = live.state;
  if (connections.length === 0 || connections.some(({ result }) => result !== 'works'))
    throw new Error(`the shops' connections don't all work. ${note}`);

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

async function openMap(client: EngineClient, meter: Meter, round: number): Promise<number> {
  const began = performance.now();
  const usage = process.cpuUsage();
  const thread = new TrialThread(path.resolve('dist/simulation-worker.js'));
  const model = new ClusterModel(client);
  const live = new LiveConnections({
    model,
    client,
    runTrial: (trial) => thread.run('tryLiveConnections', trial, nodeTimers),
  });

  await model.start();
  const sent = sendMap(model, live);
  await meter.watch(`map ${round}`, () => sent);

  // The webview does this work, so it can't stall the extension host.
  const { shown, services } = await sent;
  const page = new MapModel(String, estimateWidth);
  page.update(shown, services);
  page.arrange(room);
  const time = performance.now() - began;

  const { user, system } = process.cpuUsage(usage);
  meter.count(`map ${round}: processor time of all threads`, (user + system) / 1e6, 's');
  live.dispose();
  model.stop();
  await thread.close();
  return time;
}

export default async function bench(): Promise<Result[]> {
  const simulation = await openInBackground({ config: { nodes: 10 }, paused: true });
  const client = new EngineClient(new InProcessTransport('', (request) => simulation.request('swarm-1', request)));
  await deployShops(client);
  await client.lab.step({ milliseconds: 10 * 60_000 });

  const meter = new Meter();
  const times: number[] = [];
  for (let round = 1; round <= rounds; round++) times.push(await openMap(client, meter, round));
  meter.times('map of 600 services', 5_000, times);

  await simulation.close();
  return meter.results;
}
