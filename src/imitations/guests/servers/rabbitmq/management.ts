import type { HttpReply } from '../../../../simulation/daemon/guest';
import { json, parsePath, unknownApi } from '../../../../simulation/daemon/guests/http';
import type { HttpRequest } from '../../../../simulation/unix';
import { exportDefinitions, hasPassword } from './definitions';
import type { RabbitNode } from './node';

/** Handles a request for the pages or the HTTP API of RabbitMQ's management plugin. */
export function managementAnswer(rabbit: RabbitNode, { method, path, headers }: HttpRequest): HttpReply {
  if (!path.startsWith('/api/'))
    return {
      status: 200,
      headers: { 'content-type': 'text/html' },
      body: '<!DOCTYPE html>\n<html>\n  <head>\n    <title>RabbitMQ Management</title>\n  </head>\n</html>\n',
    };
  rabbit.share();
  const state = rabbit.state;
  const [, login = ''] =
    /^Basic ((?:[\da-z+/]{4})*(?:[\da-z+/]{2}==|[\da-z+/]{3}=)?)$/i.exec(headers.authorization ?? '') ?? [];
  const bytes = Uint8Array.from(atob(login), (one) => one.charCodeAt(0));
  const [user = '', password = ''] = new TextDecoder().decode(bytes).split(/:(.*)/s);
  if (!hasPassword(state.users[user], password))
    return json(401, { error: 'not_authorized', reason: 'Not_Authorized' });
  if (state.users[user]!.tags.length === 0)
    return json(401, { error: 'not_authorised', reason: 'Not management user' });
  const [what = '', ...names] = path
    .split('?')[0]!
    .split('/')
    .slice(2)
    .map((part) => parsePath(part).path);
  if (/^(?:PUT|POST)$/.test(method) && /^(?:vhosts|definitions)$/.test(what)) rabbit.doubtVhosts();
  const running = rabbit.running(state);
  const lists: Readonly<Record<string, unknown>> = {
    overview: {
      management_version: rabbit.version,
      product_version: rabbit.version,
      product_name: 'RabbitMQ',
      rabbitmq_version: rabbit.version,
      cluster_name: state.name,
      node: rabbit.node,
      object_totals: { channels: 0, connections: 0, consumers: 0, exchanges: 7, queues: 0 },
    },
    nodes: state.nodes.map((name) => ({ name, type: 'disc', running: running.includes(name) })),
    users: Object.entries(state.users).map(([name, { tags }]) => ({ name, tags })),
    vhosts: state.vhosts.map((name) => ({ name })),
    whoami: { name: user, tags: state.users[user]?.tags },
    queues: (state.routes?.queues ?? []).map((one) => ({ ...one, consumers: 0, messages: 0 })),
    definitions: exportDefinitions(state, rabbit.version),
    'aliveness-test': { status: 'ok' },
    healthchecks: { status: 'ok' },
    health: { status: 'ok' },
  };
  // These lists are empty, as simulated clients don't stay connected.
  if (/^(?:channels|connections|consumers)$/.test(what) && method === 'GET') return json(200, []);
  const all = Object.hasOwn(lists, what) && /^(?:GET|HEAD)$/.test(method) ? lists[what] : undefined;
  if (!Array.isArray(all) || !names[0]) return all ? json(200, all) : unknownApi;
  // The URL of a queue starts with its virtual host. The response for a missing item is unknown, as an unsimulated
  // request may have created the item.
  const within = what === 'queues' ? all.filter(({ vhost }) => vhost === names[0]) : all;
  const [name, more] = names.slice(Number(what === 'queues'));
  const found = name ? within.find((one) => one.name === name) : within;
  return found && !more ? json(200, found) : unknownApi;
}
