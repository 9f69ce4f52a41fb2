import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { effectOf } from '../on-copy';

export const rivalPorts: Cause = {
  code: 'rival-stacks',
  level: 'doubt',
  page: {
    title: 'Two stacks publish the same port',
    what: 'Docker refuses the second of them. Nothing in the repository shows that you deploy both, so the plan assumes that you choose one, and tests the second on another port. The conflict is a failure if you evidently deploy both: you have a project file, you pass both files, the repository has deploy commands for both, or one stack needs an object that the other creates.',
    details: [
      'The clash is also a failure with a swarm, or if it is new since the commit of `--base`. Commands that deploy both files under one name don’t count, because one replaces the other.',
    ],
    fix: 'If you deploy both, change the ports of one. Otherwise, list the stacks that you deploy in `swarmscope.yml`.',
  },
};

export function describeRivalPorts(stack: string, rival: string, ports: string, services: readonly string[]): Problem {
  const message = say(
    'Docker refuses the stack {0} while {1} publishes {2}. Swarmscope doesn’t know whether you deploy both.',
    stack,
    rival,
    ports,
  );
  const fix = say(
    'If you deploy both, change the ports of one. Otherwise, list the stacks that you deploy in swarmscope.yml.',
  );
  return effectOf(rivalPorts, services, message, fix);
}
