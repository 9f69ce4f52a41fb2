import type { Level } from './codes';

export interface ObjectionPage {
  readonly level: Level;
  readonly title: string;
  /** The end of a plan's first line, after "but". The default is the title in lower case. */
  readonly clause?: string;
  readonly what: string;
  /** Further paragraphs, about special cases and the evidence that decides. */
  readonly details?: readonly string[];
  readonly fix: string;
}

const watchTasks = 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.';
const lostValue = 'an unset variable changes a running value';
const exportVariable = 'Export the variable before you deploy, because `docker stack deploy` doesn’t read `.env`.';

/** The help pages of a plan's objections. Failing tasks and errors in the files have the codes of `doctor` and `check`. */
export const objectionPages = {
  refused: {
    level: 'failure',
    title: 'Docker refuses the deployment',
    what: '`docker stack deploy` would stop with an error. Docker doesn’t undo its earlier steps, so a part of the stack may be deployed.',
    fix: 'Correct the mistake that the error names. You can’t accept this problem with `--accept`.',
  },
  'wrong-service': {
    level: 'failure',
    title: 'A connection reaches another stack’s service',
    what: 'A host name or a route used to reach a service of its own stack. After the change, it reaches a service of another stack.',
    fix: 'Keep your own service reachable under that name. If you mean the other service, use its full name.',
  },
  'data-left-behind': {
    level: 'harm',
    title: 'A new task would start without its data',
    what: 'A new task would not, or might not, get the volume or folder that the service has written to. For example, the task moves to another node, or the volume gets another name. This is only a doubt if Swarmscope can’t tell whether the nodes share the storage.',
    fix: 'Keep the mount, and constrain the service to the node that has the data. Or copy the data before you deploy. If you don’t need the data, add `--accept data-left-behind:SERVICE`.',
  },
  'broken-connection': {
    level: 'harm',
    title: 'The change breaks a connection',
    what: 'A declared connection fails after the change. It is new, or it didn’t fail before.',
    fix: 'Follow the fix that the plan prints below the connection. Usually you have to correct a name or a port, or attach both services to the same network.',
  },
  'lost-server': {
    level: 'harm',
    title: 'A connection loses its server',
    what: 'A connection worked before the change and is still declared. Afterwards no service has its host name, its proxy is gone, or its labels are on the containers, where the proxy doesn’t look.',
    fix: 'Correct the host name, or keep the service that the connection needs. Keep a route’s labels in `deploy.labels`.',
  },
  'other-port': {
    level: 'harm',
    title: 'A port no longer matches its server',
    what: 'A connection used a port on which its server listens. After the change, the server’s image or its `PORT` variable names another port.',
    fix: 'Use the port that the message names. If the image’s `EXPOSE` is outdated, correct it, or add `--accept other-port:SERVICE`.',
  },
  'emptied-value': {
    level: 'harm',
    title: 'An unset variable empties a value',
    clause: lostValue,
    what: 'The stack file uses a variable that isn’t set. The deployment would replace a value of the running service with an empty string.',
    fix: exportVariable,
  },
  'defaulted-value': {
    level: 'harm',
    title: 'A default replaces a running value',
    clause: lostValue,
    what: 'A variable isn’t set, and its default differs from the value that the running service has.',
    fix: exportVariable,
  },
  'unchecked-connection': {
    level: 'doubt',
    title: 'A connection can no longer be checked',
    what: 'A connection worked before the change, and Swarmscope can’t test it afterwards. The plan doesn’t object if the connection is still partly checked, or if one end has no task.',
    fix: 'Test the connection yourself after the deployment.',
  },
  'changed-port': {
    level: 'doubt',
    title: 'A connection leaves the port that it used',
    what: 'A route or a client uses another port of a server that doesn’t change. Nothing shows that the server listens on the new port.',
    fix: 'Keep the old port, or make sure that the server listens on the new one.',
  },
  'lost-host': {
    level: 'doubt',
    title: 'A host name is no longer served',
    what: 'A proxy sends the requests for a host name to a service. The service stays, but after the change those requests no longer reach it.',
    fix: 'Check the spelling of the host name. If the site moves, keep a route or a redirect for its old name.',
  },
  'lost-names': {
    level: 'doubt',
    title: 'Names no longer resolve',
    what: 'After the change, a service can’t resolve some names that it resolves now. Its application may use them, even if its settings don’t mention them.',
    fix: 'If the application needs one of the names, keep the shared network or the alias that provides it.',
  },
  name: {
    level: 'doubt',
    title: 'A task needs a name that no service has',
    what: 'A task fails on the copy of the swarm because a host name doesn’t resolve. In your real swarm, a standalone container or a DNS server may provide that name.',
    fix: 'Look the name up from a real container on the same network.',
  },
  'program-settings': {
    level: 'doubt',
    title: 'An application gets untested settings',
    what: 'The change sets a new command, user, health check, limit or similar setting. No running task shows that the application works with it.',
    details: ['A limit counts if it is lower, and a health check also if it only gives the application less time.'],
    fix: watchTasks,
  },
  'removed-settings': {
    level: 'doubt',
    title: 'An application loses a setting',
    what: 'The change removes a variable, a file or a mount that the application may need.',
    details: ['The plan also reports a secret or a mount that moves to another path.'],
    fix: 'Make sure that the application no longer uses it.',
  },
  'node-settings': {
    level: 'doubt',
    title: 'New settings depend on the node',
    what: 'The service needs a path, a driver or a kernel setting on its node. No running task shows that each possible node has it.',
    details: [
      'This covers sysctls, ulimits, capabilities, log drivers, volume drivers and the source of a bind mount.',
    ],
    fix: 'Check the nodes that the message names, or constrain the service to the nodes that you have prepared.',
  },
  program: {
    level: 'doubt',
    title: 'A process needs something that isn’t simulated',
    what: 'A container’s process exits on the copy of the swarm, because the simulation lacks a file or a feature. It may work in your real swarm.',
    fix: watchTasks,
  },
  'stand-in': {
    level: 'doubt',
    title: 'A failure depends on an example value',
    what: 'The plan made up a file, a folder or a value that it didn’t have. A task fails with this example, or Docker refuses it. The deployment may work with the real one.',
    details: [
      'A failure rests on an example if its error mentions the example, or if the failing process reads it. If Docker refuses an example value, the whole deployment is "not checked".',
    ],
    fix: 'Provide the real file or variable, or plan against the running swarm with `--context`.',
  },
  'missing-program': {
    level: 'doubt',
    title: 'An image may lack an executable',
    what: 'A task calls an executable that the simulated image doesn’t have. The real image may have it.',
    details: ['The task may install the executable, or Swarmscope’s description of the image may be incomplete.'],
    fix: 'If the real image has the executable, list it under `tools` in a description of the image, and pass that file to `--images`.',
  },
  'health-check': {
    level: 'doubt',
    title: 'The plan can’t tell whether a health check passes',
    what: 'The health check depends on files in a mount, or on an application that Swarmscope only imitates.',
    fix: 'Run the command of the health check in a real container.',
  },
  job: {
    level: 'doubt',
    title: 'A job may not complete',
    what: 'The job was still running on the copy of the swarm when the plan ended.',
    fix: watchTasks,
  },
  'earlier-failure': {
    level: 'doubt',
    title: 'The service is already failing',
    what: 'Tasks of the service fail or keep exiting in your swarm, and the plan can’t tell whether the change removes the cause.',
    details: [
      'If you revert the service to its previous settings, the plan doesn’t assume that the failure affects those too.',
      'If a node has rejected a task within the last hour for a missing bind path, or for a missing image without a digest, the plan assumes that it still lacks them. That holds even if the service now runs elsewhere.',
    ],
    fix: 'Read the cause with `docker service logs SERVICE`. If the tasks are meant to exit, add the label `swarmscope.one-shot=true`.',
  },
  history: {
    level: 'doubt',
    title: 'The snapshot has no task history',
    what: 'A service is missing tasks or has a failed update. The snapshot doesn’t include the stopped tasks that would show why.',
    fix: 'Take a new snapshot with `swarmscope snapshot`.',
  },
  'host-port': {
    level: 'doubt',
    title: 'A host port may be in use',
    what: 'The service publishes a port in host mode. Docker’s API doesn’t show whether another process on a node already uses that port.',
    fix: 'Run `ss -lntu` on the nodes that the message names, and check that the port is free.',
  },
  'target-port': {
    level: 'doubt',
    title: 'A published port gets a new target port',
    what: 'A published port now leads to a different port of the container. None of the service’s other settings mention that port.',
    fix: 'Make sure that the application listens on the new target port.',
  },
  'service-order': {
    level: 'doubt',
    title: 'A port moves between services',
    what: 'Docker deploys services in random order, and refuses the new owner of a port while the old owner still publishes it. The plan therefore also counts the deployment as refused.',
    fix: 'Deploy twice: first remove the port from the old service, and then add it to the new one.',
  },
  'rival-stacks': {
    level: 'doubt',
    title: 'Two stacks publish the same port',
    what: 'Docker refuses the second of them. Nothing in the repository shows that you deploy both, so the plan takes them for alternatives, and tries the second on another port. The clash is a failure if you have a project file, if you name both files, if deploy commands name both, or if one needs an object of the other.',
    fix: 'If you deploy both, change the ports of one. Otherwise, list the stacks that you deploy in `swarmscope.yml`.',
  },
  'shared-data': {
    level: 'doubt',
    title: 'Two tasks may write the same files',
    what: 'Two tasks could use one volume or folder at the same time. That can corrupt the files of a database.',
    details: [
      'This happens when a service that writes to a local volume is updated with `start-first`, or gets another replica.',
    ],
    fix: 'Update with `order: stop-first`, and set `max_replicas_per_node` to 1.',
  },
  'first-start-password': {
    level: 'doubt',
    title: 'A database ignores its new password',
    what: 'The image reads this password only when it creates a new database. An existing database keeps its old password.',
    fix: 'Change the password inside the database too.',
  },
  'first-start-setting': {
    level: 'doubt',
    title: 'A server ignores a setting after its first start',
    what: 'The image reads this variable or script only when it creates its data. For example, a new `POSTGRES_DB` creates no database in an existing volume.',
    fix: 'Make the same change in the running server before you deploy, or keep the old value.',
  },
  'image-name': {
    level: 'doubt',
    title: 'An image’s name looks misspelled',
    what: 'The name differs only slightly from that of a popular image.',
    fix: 'Correct the name. If it is right, plan with `--context`, so that the swarm asks the registry.',
  },
  'new-image': {
    level: 'doubt',
    title: 'The registry gave no clear answer about an image',
    what: 'The swarm asked the registry about a new image, but didn’t learn whether the image exists.',
    fix: 'Check that the manager reaches the registry and that your login is valid. Then plan again.',
  },
  'local-image': {
    level: 'doubt',
    title: 'An image isn’t in its registry',
    what: 'One node has the image, but the other nodes can’t pull it.',
    fix: 'Push the image to a registry.',
  },
  'private-image': {
    level: 'doubt',
    title: 'The nodes may have no registry login',
    what: 'The registry requires a login for this image, and the deployment doesn’t pass yours to the nodes.',
    fix: 'Deploy with `--with-registry-auth`.',
  },
  'event-limit': {
    level: 'doubt',
    title: 'The simulation reached its limit of events',
    what: 'The service had neither settled nor failed for good when the simulation stopped. Scripts that loop quickly and frequent health checks use up the events. The limit is the same on every machine.',
    fix: watchTasks,
  },
  uncopied: {
    level: 'doubt',
    title: 'The copy of the swarm is incomplete',
    what: 'Swarmscope couldn’t copy an object, or a service doesn’t run on the copy of the swarm. The plan may miss outages and lost data in that part.',
    fix: watchTasks,
  },
} satisfies Record<string, ObjectionPage>;
