import { readSettings } from '../../observation/settings';
import { usualPorts } from '../../stack/checks/discovery/served-ports';
import type { Cause } from '../cause';
import { judgeSockets, listListeners, toPortSettings } from './listeners';

/** Matches a setting that gives a server the loopback address. */
const bindsLoopback = /(?:listen|bind|--host|\bHOST=|-b )\S*[ =]?["']?(?:127\.0\.0\.1|localhost)/;

export const loopbackOnly: Cause = {
  code: 'loopback-only',
  connectionResult: 'fails',
  test({ holder, port }, swarm) {
    const task = holder.kind === 'near' && holder.tasks[0];
    if (!task) return 'ruled-out';

    const { servers } = holder;
    const sockets = port && servers.length === 1 && servers[0] && judgeSockets(servers[0], port, swarm);
    if (sockets) return sockets.state === 'loopback' ? sockets : 'ruled-out';

    const step = listListeners(task, swarm);
    if (servers.some((server) => bindsLoopback.test(readSettings(server, swarm.configs))))
      return { ...step, odds: 'likely' };
    return { ...step, odds: servers.every((server) => usualPorts(toPortSettings(server))) ? 'unlikely' : undefined };
  },
  page: {
    title: 'A server listens only on its loopback address',
    what: 'Other containers and published ports can’t reach a server that listens on 127.0.0.1.',
    fix: 'Let the server listen on 0.0.0.0.',
  },
};
