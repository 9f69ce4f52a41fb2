import type { ConnectionCode } from '../../diagnosis/connection-codes';
import type { ShortPage } from './short-page';

export interface ConnectionPage extends ShortPage {
  /** The result that a connection with this code usually has. */
  readonly result: 'works' | 'fails' | 'partly checked' | 'not checked';
}

const testYourself = 'Test the connection yourself on the real swarm.';

/** The pages of the codes that explain a connection's result. A connection may also have a code of `lab`. */
export const connectionPages: Readonly<Record<ConnectionCode, ConnectionPage>> = {
  'no-shared-network': {
    result: 'fails',
    title: 'The client and the server share no network',
    what: 'A service’s name resolves only on the networks that the service is attached to. The client is on none of them.',
    details: [
      'A bare value such as `DB=db` may not be a host name at all, so that connection is "not checked" instead.',
    ],
    fix: 'Attach both services to the same network.',
  },
  'unknown-name': {
    result: 'fails',
    title: 'No service has the host name',
    what: 'The name doesn’t belong to any service or alias. The connection is "not checked" if a standalone container or a host outside the swarm may have that name.',
    details: [
      'A mistyped name in a variable may therefore be "not checked" too. If a proxy crashes because it can’t resolve several servers, only the connection to the first one fails.',
    ],
    fix: 'Correct the host name, or give it to a service as a network alias.',
  },
  'login-refused': {
    result: 'fails',
    title: 'The server refuses the client’s login',
    what: 'A running task of the client keeps logging that the server refuses its user or password.',
    details: [
      'A line that names no host counts only if the client declares one server of that kind: PostgreSQL, MySQL, MariaDB, Redis, MongoDB or RabbitMQ.',
    ],
    fix: 'Give the client the user and the password that the server has. A database keeps those of its first start, even if its variables change.',
  },
  'logged-error': {
    result: 'fails',
    title: 'A client keeps logging an error about its server',
    what: 'A running task repeats an error that names the host or the address of a server in its settings.',
    details: ['The error has ended when the client logs a success, or when its next repetition is overdue.'],
    fix: 'Correct the error that the message quotes.',
  },
  'error-responses': {
    result: 'fails',
    title: 'A route answers its visitors with errors',
    what: 'The proxy’s access log has a 5xx status for the last five or more requests of a route, all since its tasks and the servers behind them started.',
    details: [
      'The first 30 seconds after a change decide nothing. With 502, 503 or 504, `doctor --wait` gives the server a minute to start.',
      'The default format of nginx has no host name, so a request counts only if its path leads to the same servers in all sites. A log of Traefik that leaves out the successes is ignored.',
    ],
    fix: 'Correct the error that the service logs, or roll it back.',
  },
  'stale-alias': {
    result: 'fails',
    title: 'A node keeps a service’s former aliases',
    what: 'After an update of a service’s aliases, a node may still resolve the old ones instead of the new ones.',
    fix: 'Remove the service and create it again, or use another name.',
  },
  'no-way-out': {
    result: 'fails',
    title: 'A service can’t reach a host outside the swarm',
    what: 'The service names an outside host, but all its networks are internal, so it has no gateway.',
    details: ['For a host outside the swarm, Swarmscope tests nothing else.'],
    fix: 'Attach the service to a network that isn’t internal.',
  },
  'port-not-served': {
    result: 'fails',
    title: 'The server listens on another port',
    what: 'The connection reaches the server’s container, but the server doesn’t listen on that port.',
    details: [
      'A log line such as "Listening on port 3000" contradicts a port only if the task’s whole log was read, and neither the service’s settings nor its image name that port.',
    ],
    fix: 'Use the port that the server listens on inside its container. In `8080:80`, that is port 80.',
  },
  'loopback-only': {
    result: 'fails',
    title: 'A server listens only on its loopback address',
    what: 'Other containers and published ports can’t reach a server that listens on 127.0.0.1.',
    fix: 'Let the server listen on 0.0.0.0.',
  },
  'own-localhost': {
    result: 'fails',
    title: 'A proxy forwards requests to its own container',
    what: 'The proxy forwards requests to `localhost`, which is its own container. Nothing listens on that port there.',
    fix: 'Replace `localhost` with the name of the server’s service.',
  },
  'proxy-error': {
    result: 'fails',
    title: 'A proxy ignores or refuses a route',
    what: 'The proxy doesn’t serve the route. The route has a mistake or isn’t enabled, or the proxy doesn’t read the labels of its service.',
    fix: 'Correct the label or the setting that the message names.',
  },
  'missing-port-label': {
    result: 'fails',
    title: 'Traefik doesn’t know the port of a service',
    what: 'In a swarm, Traefik drops the routes of a service whose labels name no port.',
    fix: 'Add the label `traefik.http.services.NAME.loadbalancer.server.port` under `deploy.labels`.',
  },
  'misplaced-labels': {
    result: 'fails',
    title: 'A route’s labels are on the containers',
    what: 'In a swarm, Traefik reads the labels of services, so it answers 404. The route is "not checked" if a Traefik with unknown settings may read the labels of containers.',
    fix: 'Move the labels from `labels` to `deploy.labels`.',
  },
  'unpublished-port': {
    result: 'fails',
    title: 'Requests from outside don’t reach a proxy',
    what: 'The route uses a port that the proxy’s service doesn’t publish. The route is "partly checked" if the proxy publishes no port at all, or if a tunnel or another service may use that port.',
    fix: 'Publish that port, or move the route to a published port.',
  },
  'no-route': {
    result: 'fails',
    title: 'A proxy has no route for a request',
    what: 'The request, or the redirect that it gets, arrives at no server.',
    fix: 'Compare the route’s host name, path, port and TLS setting with those that the proxy serves.',
  },
  'redirect-loop': {
    result: 'fails',
    title: 'A route redirects in a loop',
    what: 'Each response redirects the client to an address that redirects it again.',
    fix: 'Remove the redirect from the route or the server that handles the target address.',
  },
  'wrong-service': {
    result: 'fails',
    title: 'A request reaches the wrong service',
    what: 'Another route matches the request first, or two services use the same name for their Traefik service.',
    fix: 'Give the routes host names or paths that don’t overlap. Use a different name after `traefik.http.services.` in each service.',
  },
  'proxy-health-check': {
    result: 'fails',
    title: 'No server passes a proxy’s health check',
    what: 'The proxy sends requests only to servers that pass its own health check. The route is "partly checked" if Swarmscope can’t tell whether the check passes.',
    fix: 'Give the proxy’s health check a path and a port on which the server responds without an error.',
  },
  'other-password': {
    result: 'fails',
    title: 'A client has another password than its server',
    what: 'The connection reaches the server, but the password in the client’s URL or in a variable such as `DB_PASSWORD` differs from the one that the server sets. In a plan, it also fails if the server gets its first password and the client has none.',
    fix: 'Give both services the same password. A database that already has data keeps its old password until you change it there too.',
  },
  'first-start-setting': {
    result: 'partly checked',
    title: 'A client relies on a setting that its server ignores',
    what: 'The client uses a new database or user. The server creates those only at its first start, and it already has data.',
    fix: 'Create the database or user in the running server before you deploy.',
  },
  'unknown-setting': {
    result: 'partly checked',
    title: 'A proxy’s setting isn’t simulated',
    what: 'Nothing failed, but Swarmscope doesn’t simulate a setting that may affect the request. In JSON, `unknownSettings` names such settings.',
    details: [
      'A line that Swarmscope doesn’t know for your version of nginx, HAProxy or Caddy makes all routes of that proxy partly checked, because it may keep the real program from starting.',
    ],
    fix: testYourself,
  },
  'other-protocol': {
    result: 'partly checked',
    title: 'A server may speak another protocol',
    what: 'The server listens on the port, but it seems to expect a different protocol, such as FastCGI instead of HTTP.',
    fix: 'Make sure that the client and the server use the same protocol.',
  },
  'other-port': {
    result: 'partly checked',
    title: 'A server may listen on another port',
    what: 'The server’s image exposes a different port from the one that the client uses, or its `PORT` variable or health check names one. That is only a doubt, because `EXPOSE` can be outdated.',
    fix: 'Make sure that the server listens on the port that the client uses.',
  },
  'unknown-port': {
    result: 'partly checked',
    title: 'No source confirms a server’s port',
    what: 'The way to the server is clear, but nothing shows what listens there. Another tag of its image exposes a different port, or a proxy speaks TLS to an unknown program, or a proxy checks the health of a host outside the swarm.',
    fix: 'Run `swarmscope images` to read the image’s ports from its registry, or send a request to the real server.',
  },
  'other-answer': {
    result: 'partly checked',
    title: 'A test request gets an error page',
    what: 'Swarmscope made up a request for the route, and got an error page. That doesn’t show whether your real requests work.',
    fix: testYourself,
  },
  'no-request': {
    result: 'partly checked',
    title: 'No request was sent through a proxy',
    what: 'Swarmscope couldn’t make up a request for the route, for example because the route isn’t for HTTP. It tested only that the proxy reaches the server.',
    details: [
      'Such routes are Traefik’s TCP routers and `ClientIP` rules, nginx’s `grpc_pass` and Caddy’s `php_fastcgi`.',
    ],
    fix: testYourself,
  },
  'stand-in': {
    result: 'not checked',
    title: 'A connection depends on an example value',
    what: 'Swarmscope gave an example value to an unset variable, and the connection fails with that value. It may work with the real one.',
    fix: 'Set the variable, or pass a file with its value to `--variables`.',
  },
  'no-task': {
    result: 'not checked',
    title: 'One end of a connection has no running task',
    what: 'Swarmscope can’t test the connection, because the client or the server isn’t running.',
    fix: 'Scale the service up, or run `swarmscope doctor` to find out why its tasks don’t run.',
  },
  'no-proxy': {
    result: 'not checked',
    title: 'No known proxy serves a route',
    what: 'A service declares a route in its labels, but Swarmscope found no proxy with known settings that reads them.',
    fix: 'Run the command on a folder that also has the proxy’s stack, or name the running swarm with `--context`.',
  },
  'backup-server': {
    result: 'not checked',
    title: 'A proxy’s backup server may be unreachable',
    what: 'Swarmscope couldn’t confirm that the proxy reaches a backup server. The proxy uses that server only when the others fail.',
    fix: 'If the backup server should be available now, correct the cause that the message names.',
  },
  standby: {
    result: 'works',
    title: 'A route stands in for another',
    what: 'Another route takes the same requests, and this one has a lower priority on purpose. Swarmscope tested that the proxy accepts the route and reaches its server.',
    fix: 'Nothing needs to change. If this route should get the requests now, give it the higher priority.',
  },
  'too-many': {
    result: 'not checked',
    title: 'There are too many connections to test',
    what: 'Swarmscope reached its limit on the number of connections before it got to this one.',
    fix: 'Examine one stack at a time.',
  },
};
