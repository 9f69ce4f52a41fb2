import type { Level } from './objections';

export interface ObjectionPage {
  readonly level: Level;
  readonly title: string;
  readonly what: string;
  readonly fix: string;
}

/** The help pages of the objections that only a plan raises. The others have the codes of `check` and `doctor`. */
export const objectionPages: Readonly<Record<string, ObjectionPage>> = {
  refused: {
    level: 'failure',
    title: 'Docker refuses the deployment',
    what: 'The docker command or the engine ends with an error. Docker doesn’t undo the steps before it.',
    fix: 'Correct what the error names. This objection can’t be accepted.',
  },
  'wrong-service': {
    level: 'failure',
    title: 'Another stack’s service answers',
    what: 'A name or a route that led to the stack’s own service leads to a service of another stack.',
    fix: 'Keep the service reachable under that name, or use its full name.',
  },
  'lost-server': {
    level: 'harm',
    title: 'A connection loses its server',
    what: 'A connection worked and is still declared, but no service answers it any more.',
    fix: 'Correct the name, or keep the server.',
  },
  'emptied-value': {
    level: 'harm',
    title: 'An unset variable empties a value',
    what: 'A running service has a value where the files use a variable that isn’t set.',
    fix: 'Export the variable before you deploy, because docker stack deploy doesn’t read .env.',
  },
  'defaulted-value': {
    level: 'harm',
    title: 'A default replaces a running value',
    what: 'A variable isn’t set, and its default differs from the value of the running service.',
    fix: 'Export the variable before you deploy, because docker stack deploy doesn’t read .env.',
  },
  'unchecked-connection': {
    level: 'doubt',
    title: 'A connection can no longer be checked',
    what: 'A connection worked before the change, and the copy can’t try it afterwards.',
    fix: 'Try the connection yourself after the deployment.',
  },
  'lost-names': {
    level: 'doubt',
    title: 'Names no longer resolve',
    what: 'A service can no longer resolve some names. Its program may use them, although no spec says so.',
    fix: 'Keep a shared network or an alias if the program needs the name.',
  },
  name: {
    level: 'doubt',
    title: 'A name outside the swarm',
    what: 'A program needs a name that no service has. A standalone container or a DNS server may have it.',
    fix: 'Look the name up in a container on the same network.',
  },
  'program-settings': {
    level: 'doubt',
    title: 'New settings for a program',
    what: 'No running task shows that the program works with a new command, user, health check or limit.',
    fix: 'Deploy, and let "swarmscope doctor --wait" watch the new tasks.',
  },
  'removed-settings': {
    level: 'doubt',
    title: 'A program loses a setting',
    what: 'The change removes a variable, a file or a mount that the program may need.',
    fix: 'Make sure that the program doesn’t use it any more.',
  },
  'node-settings': {
    level: 'doubt',
    title: 'New settings that depend on the node',
    what: 'No running task shows that each node has a path, a driver or a kernel setting that the service needs.',
    fix: 'Check the named nodes, or constrain the service to those that are prepared.',
  },
  program: {
    level: 'doubt',
    title: 'The imitation of a program fails',
    what: 'A program ends in the copy, because of something that the simulation lacks.',
    fix: 'Deploy, and let "swarmscope doctor --wait" watch the new tasks.',
  },
  'stand-in': {
    level: 'doubt',
    title: 'A task fails with an invented input',
    what: 'A task fails in the copy, but with a file, folder or value that the plan has invented.',
    fix: 'Give the real value with --variables, or plan against the swarm.',
  },
  'missing-program': {
    level: 'doubt',
    title: 'An image may lack a program',
    what: 'A task misses a program in the copy, but the real container may have it.',
    fix: 'Describe the image with "tools".',
  },
  'health-check': {
    level: 'doubt',
    title: 'A health check that the copy can’t judge',
    what: 'The health check depends on stored files, or on a program that is only imitated.',
    fix: 'Run its command in a real container.',
  },
  job: {
    level: 'doubt',
    title: 'A job is still running',
    what: 'The job hasn’t completed when the trial ends.',
    fix: 'Deploy, and let "swarmscope doctor --wait" watch the new tasks.',
  },
  'earlier-failure': {
    level: 'doubt',
    title: 'The service fails now',
    what: 'Tasks of the service fail in the swarm, and the copy can’t tell whether the change removes the cause.',
    fix: 'Read the cause with "docker service logs".',
  },
  history: {
    level: 'doubt',
    title: 'The snapshot has no ended tasks',
    what: 'An old snapshot doesn’t show why tasks have failed.',
    fix: 'Take a new snapshot.',
  },
  'host-port': {
    level: 'doubt',
    title: 'A host port may be in use',
    what: 'The API doesn’t show which ports are in use on the other nodes.',
    fix: 'Run "ss -lntu" on the named nodes.',
  },
  'target-port': {
    level: 'doubt',
    title: 'A new target port',
    what: 'A published port leads to another port in the container, which none of the program’s settings mention.',
    fix: 'Make sure that the program listens on that port.',
  },
  'service-order': {
    level: 'doubt',
    title: 'A port moves between services',
    what: 'Docker deploys services in random order, so the port may still be in use.',
    fix: 'Deploy in two steps, and first only remove the port.',
  },
  'shared-data': {
    level: 'doubt',
    title: 'Two tasks may write the same files',
    what: 'Two tasks can use one volume or folder at the same time, which a database doesn’t allow.',
    fix: 'Use the order stop-first, and set max_replicas_per_node to 1.',
  },
  'first-start-password': {
    level: 'doubt',
    title: 'A database ignores its new password',
    what: 'The image reads this password only when it creates its data.',
    fix: 'Change the password in the database too.',
  },
  'image-name': {
    level: 'doubt',
    title: 'An image’s name looks misspelled',
    what: 'The name is close to that of a popular image.',
    fix: 'Correct the name, or plan with --context so that the registry is asked.',
  },
  'new-image': {
    level: 'doubt',
    title: 'The registry gave no answer about an image',
    what: 'The plan can’t tell whether the new image exists.',
    fix: 'Check the registry and your login, and plan again.',
  },
  'local-image': {
    level: 'doubt',
    title: 'An image is in no registry',
    what: 'One node has the image, but the others can’t pull it.',
    fix: 'Push the image to a registry.',
  },
  'private-image': {
    level: 'doubt',
    title: 'The nodes may have no login',
    what: 'The registry gives the image only to users who are logged in.',
    fix: 'Deploy with --with-registry-auth.',
  },
  uncopied: {
    level: 'doubt',
    title: 'A part of the swarm isn’t in the copy',
    what: 'An object couldn’t be copied, or a service doesn’t run in the copy. The plan may miss outages there.',
    fix: 'Deploy, and let "swarmscope doctor --wait" watch the new tasks.',
  },
};
