import type { Handlers } from '../cli';
import { df } from './df';
import { dialStdio } from './dial-stdio';
import { events } from './events';
import { info } from './info';
import { inspect } from './inspect';
import { prune } from './prune';
import { registryHandlers } from './registries-only';
import { login, logout } from './registry';
import { search } from './search';
import { version } from './version';

export const systemHandlers: Handlers = {
  ...registryHandlers,
  inspect,
  login,
  logout,
  search,
  version,
  'system df': df,
  'system dial-stdio': dialStdio,
  'system events': events,
  'system info': info,
  'system prune': prune,
};
