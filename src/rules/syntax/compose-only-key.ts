import type { Cause } from '../cause';

export const composeOnlyKey: Cause = {
  code: 'compose-only-key',
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'Only docker compose supports this key',
    what: 'The key is valid for `docker compose up`, but `docker stack deploy` refuses the whole file because of it.',
    rule: 'docker stack deploy uses version 3 of the format. It refuses every key that this version doesn’t define.',
    fix: 'Remove the key, or move it to a separate file for docker compose.',
    script: {
      about:
        'To make a stack file from a Compose file, convert it. The command resolves `extends`, `include` and `profiles`, translates the other keys, and lists what a swarm can’t do.',
      text: 'swarmscope convert compose.yaml -o stack.yml',
    },
  },
};
