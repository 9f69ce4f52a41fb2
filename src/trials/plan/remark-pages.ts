import type { ObjectionPage } from './objection-pages';

const useSwarm = 'Plan against the running swarm with `--context` or `--host`.';

/** The pages of a plan's remarks. Unlike objections, they never change the exit status. */
export const remarkPages = {
  'redirected-connection': {
    title: 'A connection leads to another service',
    what: 'The connection still works after the change, but it reaches a different service.',
    fix: 'Make sure that you intend this.',
  },
  'vanished-connection': {
    title: 'A connection is no longer declared',
    what: 'The change removes a working route, a published port, or a host name in a service’s settings.',
    fix: 'Make sure that no client still needs the connection.',
  },
  'reverted-change': {
    title: 'The deployment reverts a change to a running service',
    what: 'A service has a setting that its stack file lacks, such as the image of a hotfix, and the deployment replaces it. Docker doesn’t record who changed a service. So the plan reports an image that no deployment has set, and the settings that the service’s latest update changed, if that update scaled it, bears the marks of `docker service update`, or left the rest of the stack alone.',
    fix: 'To keep that change, write it into the stack file. `swarmscope diff` shows all differences.',
  },
  guess: {
    title: 'The plan continues with an assumption',
    what: 'A task failed on the copy of the swarm for a reason that may not apply to your real swarm. The plan assumes that the task starts.',
    fix: 'Check the assumption that the message names.',
  },
  'held-port': {
    title: 'A container holds a port that a service publishes',
    what: 'A standalone container on the manager already uses the port that the service publishes.',
    fix: 'Stop the container, or publish another port.',
  },
  'ignored-network-edit': {
    title: 'Docker ignores changes to an existing network',
    what: 'A deployment creates missing networks, but never changes one that exists.',
    fix: 'Give the network a new name, so that Docker creates it with the new settings.',
  },
  'ignored-volume-edit': {
    title: 'Nodes ignore changes to an existing volume',
    what: 'A node that already has a volume of that name keeps its old driver and options.',
    fix: 'Give the volume a new name, and copy the data into the new volume.',
  },
  'no-digest': {
    title: 'An image has no digest',
    what: 'The service’s image has no digest, so it may never have been pushed to a registry. A task that moves to another node may not find the image there.',
    fix: 'Push the image to a registry, and deploy the service again.',
  },
  'registry-auth': {
    title: 'The nodes don’t get your registry login',
    what: 'You are logged in to the image’s registry, but a deployment doesn’t pass your login to the nodes by default.',
    details: ['Without the login, the service of a private image also loses its digest, so its tasks are replaced.'],
    fix: 'If the image is private, deploy with `--with-registry-auth`.',
  },
  'stale-proxy': {
    title: 'A proxy may use stopped tasks during an update',
    what: 'Traefik refreshes its list of tasks only at intervals. Until the next refresh, it sends requests to tasks that the update has stopped.',
    fix: 'Take the step that the message names. The steps are `order: start-first`, a health check, and then the label `lbswarm` or an application that keeps serving after SIGTERM.',
  },
  'update-outage': {
    title: 'Requests fail during an update',
    what: 'The service has a published port or a route. Its old task stops before the application in the new one listens.',
    fix: 'Update with `order: start-first`, and give the service a health check.',
  },
  programs: {
    title: 'The plan doesn’t run your applications',
    what: 'A simulated container never runs the real code of its image. The plan assumes that your application starts and keeps running.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  'new-images': {
    title: 'No registry was asked about the new images',
    what: 'Only a running swarm can ask a registry about an image. The plan assumes that the new images exist for the platforms of your nodes.',
    fix: useSwarm,
  },
  'moved-tags': {
    title: 'A tag may point to a newer image',
    what: 'A deployment looks up each tag again, and replaces the tasks if the tag points to another image. The plan has no answer from the registry about these tags.',
    fix: 'Plan against the running swarm with `--context` or `--host`, or pin each image to its digest.',
  },
  contents: {
    title: 'The contents of a secret or config can’t be compared',
    what: 'The secret or config exists in the swarm, but the plan can’t read its contents. Docker refuses the deployment if your file differs from them.',
    fix: 'Give the secret or config a new name whenever its file changes.',
  },
  'hidden-values': {
    title: 'The snapshot hides a value',
    what: 'A snapshot leaves out values that may be credentials, so the plan can’t tell whether they change.',
    fix: useSwarm,
  },
} satisfies Record<string, Pick<ObjectionPage, 'title' | 'what' | 'details' | 'fix'>>;
