import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { TrialService } from '../../stack/change/changed-service';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf, listImages, namesOf, realSwarmOf, startingServices } from '../on-copy';

export const imitatedPrograms: Cause = {
  code: 'programs',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'The plan doesn’t run your applications',
    what: 'A simulated container never runs the real code of its image. The plan assumes that your application starts and keeps running.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findImitatedPrograms,
};

function* findImitatedPrograms(facts: ChangeFacts): Generator<Problem> {
  const isImitated = ({ image }: TrialService) => realSwarmOf(facts) || facts.undescribedImages?.includes(image);
  // Scaling up a spec that already runs needs no assumption about its program.
  const isNew = ({ before, rollout }: TrialService) => !before || rollout?.updates.length || rollout?.before === 0;

  const services = startingServices(facts).filter(isImitated).filter(isNew);
  if (services.length === 0) return;

  const message = say(
    'Swarmscope doesn’t know whether the applications in {0} work, because the simulation only imitates {1}.',
    shortList(namesOf(services)),
    listImages(services),
  );
  yield limitOf(imitatedPrograms, namesOf(services), message);
}
