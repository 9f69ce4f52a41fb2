import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';

/** What Traefik's labels mean, by the end of their keys in lower case. A `*` stands for the user's name. */
const notes: Readonly<Record<string, Message>> = {
  enable: say('Lets Traefik read the other labels of this service.'),
  http: say('Routes HTTP requests.'),
  tcp: say('Routes TCP connections.'),
  udp: say('Routes UDP packets.'),
  tls: say('Settings for certificates.'),
  docker: say('How Traefik reaches this service. For a swarm, Traefik 3.2.2 and later prefer traefik.swarm.'),
  swarm: say('How Traefik reaches this service.'),
  network: say('The network on which Traefik reaches the tasks, by its full name in the swarm.'),
  lbswarm: say('Sends requests to the service’s virtual IP instead of to each task.'),
  allownonrunning: say('Keeps the routes of a container that doesn’t run.'),
  routers: say('A router chooses requests by its rule, and hands them to a service.'),
  services: say('A service of Traefik says how requests get to the tasks.'),
  middlewares: say('A middleware changes or answers a request before the service gets it.'),
  'routers.*.rule': say('The condition that a request must meet, such as Host(`shop.test`).'),
  'routers.*.rulesyntax': say('Reads the rule in the syntax of v2 or v3.'),
  'routers.*.entrypoints': say(
    'The entry points on which the router listens. Without this label, it uses all default ones.',
  ),
  'routers.*.middlewares': say('The middlewares that a request passes, in this order. One from a file needs @file.'),
  'routers.*.service': say('The service that gets the requests. You can leave it out if the labels define only one.'),
  'routers.*.priority': say('The highest number wins if several routers match. The default is the rule’s length.'),
  'routers.*.observability': say('Turns access logs, metrics and traces on or off for this router.'),
  'routers.*.tls': say('Makes the router take only TLS connections.'),
  'tls.certresolver': say('The resolver that orders the certificate. Traefik’s static settings define it.'),
  'tls.domains': say('The names for the certificate, in place of those in the rule.'),
  'tls.options': say('The set of TLS options to use. A file defines it.'),
  'tls.passthrough': say('Passes the encrypted connection on, so that the server ends TLS.'),
  'tls.stores': say('The certificate for requests that no other certificate fits.'),
  loadbalancer: say('Spreads the requests over the tasks.'),
  'loadbalancer.server': say('Where each task listens.'),
  'server.port': say('The port inside the container, not a published one. In a swarm, Traefik requires it.'),
  'server.scheme': say('The protocol that Traefik speaks to the tasks: http, https or h2c.'),
  'server.url': say('A fixed address that gets the requests instead of the tasks.'),
  'server.weight': say('This server’s share of the requests.'),
  'loadbalancer.healthcheck': say('Traefik asks each task regularly, and leaves out those that fail.'),
  'loadbalancer.passivehealthcheck': say('Leaves a task out for a while after requests to it have failed.'),
  'loadbalancer.passhostheader': say('Passes the client’s Host header on. This is the default.'),
  'loadbalancer.responseforwarding': say('How often Traefik sends the parts of a long answer to the client.'),
  'loadbalancer.serverstransport': say('The settings for connections to the tasks. A file defines them.'),
  'loadbalancer.sticky': say('Keeps each client with one task by a cookie.'),
  'loadbalancer.strategy': say('How Traefik chooses a task for a request.'),
  'loadbalancer.proxyprotocol': say('Tells the server the client’s address by the PROXY protocol.'),
  addprefix: say('Puts a text in front of the path.'),
  basicauth: say('Asks for a user name and a password. In a stack file, write each $ of a hash as $$.'),
  buffering: say('Reads a whole request or answer before passing it on, and can limit its size.'),
  chain: say('Applies several middlewares under one name.'),
  circuitbreaker: say('Stops sending requests to a service while too many of them fail.'),
  compress: say('Compresses the answers.'),
  contenttype: say('Sets a missing Content-Type from the answer’s content.'),
  digestauth: say('Asks for a user name and a password by digest authentication.'),
  encodedcharacters: say('Says which encoded characters a path may have.'),
  errors: say('Replaces answers that have certain statuses with a page of another service.'),
  forwardauth: say('Asks another server whether a request may pass.'),
  grpcweb: say('Turns the gRPC-Web requests of browsers into gRPC.'),
  headers: say('Sets headers of requests and answers, also for CORS and security.'),
  inflightconn: say('Limits the number of connections at the same time.'),
  inflightreq: say('Limits the number of requests at the same time.'),
  ipallowlist: say('Lets only certain client addresses pass. The routing mesh hides those addresses.'),
  ipwhitelist: say('The older name of ipAllowList.'),
  passtlsclientcert: say('Passes the client’s certificate on in a header.'),
  plugin: say('Applies a plugin. Traefik’s static settings must name it.'),
  ratelimit: say('Limits the number of requests of each client in a period.'),
  redirectregex: say('Redirects the requests whose URL matches a regular expression.'),
  redirectscheme: say('Redirects to another scheme, usually https.'),
  replacepath: say('Replaces the whole path.'),
  replacepathregex: say('Rewrites the path with a regular expression.'),
  retry: say('Sends a request again if the server doesn’t answer.'),
  stripprefix: say('Removes a prefix from the path.'),
  stripprefixregex: say('Removes a prefix that matches a regular expression from the path.'),
};

const longestKey = 3;

/** Returns the note on a key, or else on the nearest group around it. `names` are the key's parts as in the table. */
export function noteOnLabel(names: readonly string[]): Message | undefined {
  const parts = names.map((name) => name.toLowerCase());
  for (let end = parts.length; end > 0; end--) {
    // A single word such as `headers` has its usual meaning only at the top of a key, or right after the user's name.
    const shortest = end <= 2 || (parts[end - 2] === '*' && end === 4) ? 1 : 2;
    for (let length = Math.min(longestKey, end); length >= shortest; length--) {
      const key = parts.slice(end - length, end).join('.');
      if (Object.hasOwn(notes, key)) return notes[key];
    }
  }
  return undefined;
}
