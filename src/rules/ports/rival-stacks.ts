import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { effectOf } from '../on-copy';

export const rivalPorts: Cause = {
  code: 'rival-stacks',
  level: 'doubt',
  page: {
    title: 'Two stacks publish the same port',
    what: 'Docker refuses the second of them. Nothing in the repository shows that you deploy both, so the plan tries one of them in another swarm, without its rival. The conflict is a failure if you evidently deploy both: the project file lists them in one swarm, you pass both files, the repository has deploy commands for both, or one stack needs an object that the other creates.',
    details: [
      'The clash is also a failure on a running swarm, or if it is new since the commit of `--base`. Commands that deploy both files under one name don’t count, because one replaces the other.',
    ],
    fix: 'If you deploy both, change the ports of one. Otherwise, give one another `swarm` in `swarmscope.yml`, or exclude it there.',
    manual: 'projects.md#several-swarms',
  },
};

export function describeRivalPorts(
  stack: string,
  rival: string,
  ports: readonly number[],
  services: readonly string[],
): Problem {
  const message = say(
    'Docker refuses the stack {0} while {1} publishes {2}. Swarmscope doesn’t know whether you deploy both.',
    stack,
    rival,
    [ports.length === 1 ? say('port {0}', String(ports[0])) : say('ports {0}', shortList(ports.map(String), 3))],
  );
  const fix = say('If you deploy both, change the ports of one. Otherwise, give one another swarm in swarmscope.yml.');
  return effectOf(rivalPorts, services, message, fix);
}
