import * as shared from './shared';
import type { Command } from './types';

export const deploy = {
  summary: 'Plan a deployment, send it, wait for it, and take it back if it fails',
  synopsis: '--context NAME [OPTIONS] [FOLDER | STACK.yml...]',
  examples: {
    '--context prod': 'Deploy the stacks that swarmscope.yml lists',
    '--context prod --yes -c stack.yml shop': 'Deploy one stack without a question',
    '--context prod --stack shop --rollback': 'Take the last deployment back',
  },
  takes: 'files',
  options: {
    ...shared.oneStack,
    images: shared.images,
    prune: { group: 'stacks', takesBoolean: true, text: 'Remove the services that the files no longer have' },
    'resolve-image': shared.resolveImage,
    'with-registry-auth': { group: 'stacks', takesBoolean: true, text: 'Send your registry login to the nodes' },
    context: { group: 'swarm', value: 'NAME', text: 'Docker context of a manager' },
    host: shared.runningSwarm.host,
    'via-manager': shared.viaManager,
    yes: { group: 'swarm', short: 'y', text: 'Write to the swarm without asking' },
    rollback: { group: 'rollback', text: 'Return a stack to an earlier release' },
    to: { group: 'rollback', value: 'RELEASE', text: 'Number of that release, or previous' },
    'failure-action': {
      group: 'rollback',
      value: 'ACTION',
      choices: ['pause', 'rollback'],
      text: 'What to do after a failure (default pause)',
    },
    trial: {
      group: 'wait',
      takesBoolean: true,
      text: 'Try a server beside its running tasks first (default true)',
    },
    detach: { group: 'wait', short: 'd', takesBoolean: true, text: "Plan and send, but don't wait for the result" },
    ...shared.wait,
    quiet: { group: 'output', short: 'q', takesBoolean: true, text: 'Show no progress' },
    'show-values': shared.showValues,
    format: shared.format('markdown', 'json'),
    verbose: { group: 'output', text: 'Also show each write, the progress in a log, and the caveats that are not new' },
    ignore: shared.ignore,
    'fail-on': shared.failOn,
    accept: shared.accept,
  },
  notes: [
    'It needs no docker command. The swarm, the name, the files and --prune come only from the command line or from swarmscope.yml. A failure or harm in the plan stops it before the first write. Without a terminal it needs --yes.',
    'It records each release in the swarm, and then waits as doctor --wait does. The first failure stops the stacks that are not sent yet. A rollback is planned and awaited too, and never removes a volume. With --yes and without --to, it takes back only a release that has failed, and only while the stack is not well.',
    "The exit status is 1 if the plan stops the deployment, if you decline it, or if it fails or is replaced, even after a good rollback. It is 2 if something isn't stated, if the files or the swarm can't be read, or the result can't be checked.",
  ],
} as const satisfies Command;

export const history = {
  summary: 'List the releases of a stack, with what each has changed',
  readsSwarm: true,
  synopsis: '[OPTIONS]',
  examples: {
    '--context prod --stack shop': 'List the releases of shop',
    '--context prod --stack shop --format json': 'List them for a script',
  },
  options: {
    stack: { group: 'stacks', value: 'NAME', text: 'Name of the stack (default: the only one in swarmscope.yml)' },
    ...shared.runningSwarm,
    'show-values': shared.showValues,
    format: shared.format('json'),
  },
  notes: [
    "The swarm keeps the newest 10 releases of each stack. A state that another tool has made is listed too, and deploy records it before it writes. The swarm is only read. The exit status is 2 if the swarm or a record can't be read, or if there is no such stack.",
  ],
} as const satisfies Command;
