import { say } from '../../formats/message';
import { lifeOf, minute } from '../ends';
import { exitsWith, failuresBy } from '../failures';
import type { ServiceRule } from '../slots';

/** The program exits with 0, and the swarm starts it again and again. */
export const earlyExit: ServiceRule = (view) => {
  const found = failuresBy('completed', view);
  if (found?.severity !== 'error') return undefined;
  const { last, evidence } = found;
  return {
    code: 'exit-loop',
    severity: lifeOf(last) < minute ? 'error' : 'warning',
    reason: exitsWith(0, found),
    message: say("{0} keeps exiting with 0: its command ends, or its image's health check stops it.", view.name),
    evidence,
    task: last.ID,
    fix: say(
      'Give it a command that stays in the foreground. If it should run only once, change its restart condition.',
    ),
    command: `docker service update --restart-condition on-failure ${view.name}`,
  };
};
