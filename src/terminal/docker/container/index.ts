import type { Handlers } from '../cli';
import { checkpointHandlers } from './checkpoints';
import { copyHandlers } from './copy';
import { create } from './create';
import { lifecycleHandlers } from './lifecycle';
import { ps } from './list';
import { attach, exec, run, start } from './run';
import { stats } from './stats';

export const containerHandlers: Handlers = {
  ...checkpointHandlers,
  'container attach': attach,
  'container create': create,
  'container exec': exec,
  'container ls': ps,
  'container run': run,
  'container start': start,
  'container stats': stats,
  ...copyHandlers,
  ...lifecycleHandlers,
};
