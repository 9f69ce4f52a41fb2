import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Observation } from '../../observation/observation';
import { theSwarm } from '../../observation/swarm-problem';
import { trialOfLabel } from '../../observation/temporary';
import type { Cause } from '../cause';
import type { Sign } from '../in-swarm';

export const trialLeftover: Cause = {
  code: 'trial-leftover',
  page: {
    title: 'The trial of a release still runs',
    what: 'The swarm has a service with the label `swarmscope.trial-of`. Either `deploy` is trying a release, or it was killed during that trial. The service gets no visitors.',
    sample: 'The service shop_web-trial-3f9a1c is the trial of a release of shop.',
    fix: 'The next deployment of the stack removes it. If no deployment is running, you can also remove it with `docker service rm`.',
    manual: 'deploy.md#the-trial',
  },
  inSwarm: findTrials,
};

function findTrials({ services = [] }: Observation): Sign[] {
  return services.flatMap(({ Spec: { Name, Labels }, CreatedAt }): Sign | [] => {
    const stack = Labels?.[trialOfLabel];
    if (!stack) return [];

    return {
      message: say('The service {0} is the trial of a release of {1}.', Name, stack),
      fix: say('Remove it, unless a deployment is running. The next deployment of the stack removes it too.'),
      level: 'warning',
      subject: theSwarm,
      evidence: [say('{0}, created at {1}', `service ${Name}`, CreatedAt)],
      command: `docker service rm ${quoteIfNeeded(Name)}`,
    };
  });
}
