import type { ShortPage } from './cause-pages';

/** The pages of the other codes in a plan: a connection's result, and the remarks that are no objections. */
export const planPages: Readonly<Record<string, ShortPage>> = {
  'no-task': {
    title: 'A connection’s server has no task',
    what: 'The name belongs to a service, but none of its tasks runs.',
    fix: 'Scale the service up, or let "swarmscope doctor" find out why its tasks don’t run.',
  },
  'no-way-out': {
    title: 'A service can’t reach a host outside the swarm',
    what: 'All networks of the service are internal, so it has no gateway.',
    fix: 'Add a network that isn’t internal.',
  },
  'stale-alias': {
    title: 'A node keeps a service’s former aliases',
    what: 'After an update of a service’s aliases, a node may still resolve the old ones instead of the new ones.',
    fix: 'Remove the service and create it again, or use another name.',
  },
  'loopback-only': {
    title: 'A server listens only on its loopback address',
    what: 'Other containers and published ports can’t reach a server that listens on 127.0.0.1.',
    fix: 'Let the server listen on 0.0.0.0.',
  },
  'no-route': {
    title: 'A proxy has no route for a request',
    what: 'The request reaches the proxy, which doesn’t pass it to the intended service.',
    fix: 'Compare the route’s rule and entry points with the proxy’s settings.',
  },
  'proxy-error': {
    title: 'A proxy refuses a route',
    what: 'The proxy finds a mistake in the route’s labels or settings, and so doesn’t serve it.',
    fix: 'Correct the setting that the message names.',
  },
  'redirect-loop': {
    title: 'A route redirects without end',
    what: 'Each answer sends the client to an address that redirects again.',
    fix: 'Remove the redirection from the route that it leads to.',
  },
  'unpublished-port': {
    title: 'Requests from outside don’t reach a proxy',
    what: 'The route uses a port of the proxy that its service doesn’t publish.',
    fix: 'Publish that port, or move the route to a published one.',
  },
  'proxy-health-check': {
    title: 'A proxy’s health check finds no server',
    what: 'The proxy sends requests only to servers that pass its own health check.',
    fix: 'Give that check a path and a port on which the server answers.',
  },
  'unknown-setting': {
    title: 'A proxy’s setting isn’t simulated',
    what: 'The request passes a setting that the copy doesn’t understand, so the connection is only partly checked.',
    fix: 'Try the connection yourself after the deployment.',
  },
  'other-protocol': {
    title: 'A server may speak another protocol',
    what: 'The server listens on the port, but seems to speak another protocol than its client, such as FastCGI.',
    fix: 'Make sure that both use the same protocol.',
  },
  'other-port': {
    title: 'A server may listen on another port',
    what: 'The image is unknown, and its PORT variable or health check has another port than its client uses.',
    fix: 'Make sure that the server listens on the client’s port.',
  },
  'other-answer': {
    title: 'An example request gets an error page',
    what: 'The request that the copy made up doesn’t show whether the route works.',
    fix: 'Try the connection yourself after the deployment.',
  },
  'no-request': {
    title: 'No request was sent through a proxy',
    what: 'The copy tried only the way from the proxy to the server, as for a route that isn’t one for HTTP.',
    fix: 'Try the connection yourself after the deployment.',
  },
  'stand-in': {
    title: 'A connection rests on an example value',
    what: 'The connection fails with a value that the plan gave to an unset variable.',
    fix: 'Give the real value with --variables.',
  },
  'no-proxy': {
    title: 'No known proxy serves a route',
    what: 'A service has a route in its labels, but no proxy in the copy reads them.',
    fix: 'Plan the folder that also has the proxy’s stack, or name the swarm.',
  },
  'backup-server': {
    title: 'A proxy’s backup server isn’t checked',
    what: 'The proxy uses that server only when the others fail.',
    fix: 'Try the connection yourself after the deployment.',
  },
  'too-many': {
    title: 'There are too many connections to try',
    what: 'The copy has reached its limit, so this connection isn’t checked.',
    fix: 'Examine one stack at a time.',
  },
  'redirected-connection': {
    title: 'A connection leads to another service',
    what: 'The connection still works, but another service answers than before.',
    fix: 'Make sure that you intend this.',
  },
  'vanished-connection': {
    title: 'A connection is no longer declared',
    what: 'The change removes a route, a published port or a reference that worked.',
    fix: 'Make sure that nobody needs it.',
  },
  guess: {
    title: 'The plan goes on with an assumption',
    what: 'A task failed in the copy for a reason that may not hold in your swarm, so the plan let it start.',
    fix: 'Check the assumption that the message names.',
  },
  'held-port': {
    title: 'A container holds a port that a service publishes',
    what: 'A container outside the swarm’s services already uses that port on the manager.',
    fix: 'Stop the container, or publish another port.',
  },
  'ignored-network-edit': {
    title: 'Docker ignores the edits of an existing network',
    what: 'A deployment creates missing networks, and never changes one.',
    fix: 'Give the network a new name to apply the edits.',
  },
  'ignored-volume-edit': {
    title: 'Nodes ignore the edits of an existing volume',
    what: 'A node that has a volume of that name keeps it as it is.',
    fix: 'Give the volume a new name to apply the edits, and copy its data.',
  },
  'no-digest': {
    title: 'An image has no digest',
    what: 'Nothing shows that a registry has the image, so a node that lacks it may not get it.',
    fix: 'Push the image, and let the deployment resolve its digest.',
  },
  'registry-auth': {
    title: 'The nodes don’t get your login',
    what: 'You are logged in to the image’s registry, but a deployment doesn’t pass that login on by default.',
    fix: 'If the image is private, deploy with --with-registry-auth.',
  },
  'stale-proxy': {
    title: 'A proxy may use stopped tasks during an update',
    what: 'The proxy lists the tasks only from time to time, and sends requests to their old addresses meanwhile.',
    fix: 'Update with the order start-first, and let the proxy use the virtual IP.',
  },
  programs: {
    title: 'The plan doesn’t run your programs',
    what: 'The copy takes it for granted that the program of a new task starts and keeps running.',
    fix: 'Deploy, and let "swarmscope doctor --wait" watch the new tasks.',
  },
  'new-images': {
    title: 'No registry was asked about the new images',
    what: 'A plan without a running swarm assumes that the images exist.',
    fix: 'Plan with --context or --host.',
  },
  'moved-tags': {
    title: 'A tag may point to a newer image',
    what: 'A deployment resolves tags again, and replaces the tasks if a tag has moved.',
    fix: 'Plan with --context or --host, or name each image with its digest.',
  },
  contents: {
    title: 'The contents of a secret or config can’t be compared',
    what: 'The object exists, but its contents are unknown. Docker refuses the deployment if its file has changed.',
    fix: 'Give the object a new name whenever its file changes.',
  },
  'hidden-values': {
    title: 'The snapshot hides a value',
    what: 'A snapshot leaves out values that may be credentials, so the plan can’t tell whether they change.',
    fix: 'Plan with --context or --host.',
  },
};
