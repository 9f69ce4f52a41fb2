import type { ShortPage } from './cause-pages';

/** The pages of the other codes in a plan: why a connection fails, and the remarks that are no objections. */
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
    title: 'A node doesn’t know a new alias',
    what: 'A node keeps a service’s former aliases while a task of that service runs.',
    fix: 'Use the service’s name, or follow the fix in the plan.',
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
