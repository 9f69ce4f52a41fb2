import { jobMode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { unfinishedJob } from './job';
import { onChange } from './testing/service-change';

const endingWith = (running: number) => ({ service: { rollout: { capacity: [{ running }] } } });

export const tables = [
  table(
    onChange(unfinishedJob),
    ['a job still runs when the trial ends', { to: jobMode, ...endingWith(1) }, 'whether the job app completes'],
    ['it has ended', endingWith(0)],
    ['the service is no job', { to: { Mode: undefined } }],
  ),
];
