import type { Handlers } from '../cli';
import { importImage, load, save } from './archive';
import { buildHandlers } from './build';
import { prune as pruneCache } from './build-cache';
import { history } from './history';
import { images } from './list';
import { inspect, prune, remove, tag } from './store';
import { pull, push } from './transfer';

export const imageHandlers: Handlers = {
  ...buildHandlers,
  'image ls': images,
  'image history': history,
  'image inspect': inspect,
  'image tag': tag,
  'image rm': remove,
  'image prune': prune,
  'image pull': pull,
  'image push': push,
  'image save': save,
  'image load': load,
  'image import': importImage,
  'builder prune': pruneCache,
};
