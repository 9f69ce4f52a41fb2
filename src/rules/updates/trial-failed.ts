import type { Service } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutService } from '../../observation/swarm-problem';
import type { Cause } from '../cause';

export const trialFailed: Cause = {
  code: 'trial-failed',
  provenBy: 'swarm',
  page: {
    title: 'A release has failed beside the running one',
    what: '`deploy` ran one task of a service’s new spec, without a route. That task has ended, or it answers worse than a running task. The service and the later ones weren’t updated.',
    sample: 'The new release of shop_web has failed its trial, so its running tasks stay.',
    fix: 'Correct the cause that the report names, and deploy again. If the service can’t run beside itself, give it the label `swarmscope.trial=false`.',
    manual: 'deploy.md#the-trial',
  },
};

export const describeFailedTrial = (service: Service, evidence: readonly Message[]): SwarmProblem => ({
  code: trialFailed.code,
  level: 'failure',
  endsWait: true,
  subject: aboutService(service),
  services: [service.Spec.Name],
  message: say('The new release of {0} has failed its trial, so its running tasks stay.', service.Spec.Name),
  evidence,
  fix: say('Correct that, and deploy again. To send the release without a trial, add --trial=false.'),
});
