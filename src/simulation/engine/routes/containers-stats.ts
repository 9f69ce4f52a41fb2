import { containerStats, DaemonError } from '../../daemon';
import type { Micros } from '../../runtime';
import { second } from '../../runtime';
import type { EngineResponse, Route } from '../http';
import { isTrue } from '../router/filters';
import type { ContainerContext, ContainerEngine } from './containers-context';
import { containerNamed } from './containers-context';

/**
 * Streams a sample every virtual second, or returns one sample (API-41). The same request at the same time gets the
 * same sample.
 */
function stats({ engine, params, query }: ContainerContext): EngineResponse {
  const { daemon } = engine;
  const container = containerNamed(engine, params.id);
  const { sim } = daemon;
  const once = query.has('stream') && !isTrue(query.get('stream'));
  const single = isTrue(query.get('one-shot'));
  if (single && !once) throw new DaemonError('invalid', 'cannot have stream=true and one-shot=true');
  const sample = (before: Micros | undefined) =>
    `${JSON.stringify(containerStats(container, sim.now, before, daemon))}\n`;
  return {
    status: 200,
    headers: { 'Content-Type': 'application/json' },
    stream: (sink) => {
      if (once) {
        sink.write(sample(single ? undefined : sim.now - second));
        sink.end();
        return;
      }
      let last: Micros | undefined;
      let next = { cancel: () => {} };
      const sendSample = () => {
        sink.write(sample(last));
        last = sim.now;
        next = sim.after(second, sendSample);
      };
      sendSample();
      const stopRemoval = container.onceRemoved(() => sink.end());
      sink.onClose(() => {
        next.cancel();
        stopRemoval();
      });
    },
  };
}

export const statsRoutes: readonly Route<ContainerEngine>[] = [
  { method: 'GET', path: '/containers/{id}/stats', writes: false, handle: stats },
];
