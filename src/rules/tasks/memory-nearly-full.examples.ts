import { taskAt } from '../../diagnosis/testing/problems';
import { table } from '../testing/table';
import { memoryNearlyFull } from './memory-nearly-full';
import type { RunningService } from './testing/running-service';
import { describeSign, limited, observe } from './testing/running-service';

function find(input: RunningService): string[] {
  const swarm = observe(input);
  const scope = {
    services: swarm.services ?? [],
    failures: new Map(),
    tried: [],
    proxies: { containers: [], services: [] },
  };
  return (memoryNearlyFull.inReport?.(swarm, scope) ?? []).map(describeSign);
}

const using = (megabytes: number) => ({ swarm: { memoryUse: new Map([[taskAt(0), megabytes * 1024 ** 2]]) } });

export const tables = [
  table(
    find,
    [
      'a task uses 60 of its 64 MB',
      { now: 100, service: { task: limited }, tasks: [['running', 0, 1]], ...using(60) },
      /^warning: app uses 93%.*--limit-memory 128/s,
    ],
    ['it uses 50 MB', using(50)],
    ['it has no limit', { service: { task: undefined } }],
    ['its node wasn’t asked', { swarm: undefined }],
  ),
];
