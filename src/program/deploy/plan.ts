// Reads the stacks once, plans them on a copy of the swarm, and keeps all that their deployment sends.
import { userLogins } from '../../client/node/user-logins';
import { emptyLogin } from '../../client/registry-login';
import type { RegistryAnswer, RegistryAnswers } from '../../stack/change/registry';
import { imagesOf } from '../../stack/change/registry';
import { stackLabel } from '../../stack/convert/namespace';
import { taggedImage } from '../../stack/deploy/image';
import type { CompletedStack } from '../../trials/analysis/analysis';
import { reportOfFolder } from '../../trials/report/of-folder';
import { reportOfPlan } from '../../trials/report/of-plan';
import type { DeploymentInputs } from '../../trials/run/prepared/deployment';
import { openForTrial } from '../open';
import { skippedFiles } from '../plans/basis';
import { askRegistries } from '../plans/registries';
import { shownPath } from '../project';
import { tryOpened } from '../try-stack';
import type { Run } from './run';
import { printReport, tell } from './run';

/** Prints the plan. Throws if a stack can't be read, or if the plan rests on an input that we have invented. */
export async function planDeployments(run: Run, paths: readonly string[]) {
  const { values, gate } = run;
  const withRegistryAuth = values['with-registry-auth'] === true;
  const resolveImage = values['resolve-image'];
  const answers = new Map<string, RegistryAnswer>();

  const opened = await openForTrial(values, paths);
  const { plans, unread, unsure, correction, basis, tried, cluster } = await tryOpened(
    opened,
    { ...values, gate },
    {
      prune: values.prune,
      resolveImage,
      withRegistryAuth,
      showValues: values['show-values'],
      async askRegistries(stacks, swarm) {
        const asked = await askRegistries(stacks, values, swarm);
        // An unsure file has a later trial of its own, by which time a tag may have moved.
        for (const [image, answer] of asked.registry ?? []) if (!answers.has(image)) answers.set(image, answer);
        return { ...asked, registry: answers };
      },
    },
  );
  if (unread.length > 0) throw new Error(unread.map(({ stack, error }) => `${stack}: ${error}`).join('\n'));

  const [first, second] = plans;
  const isVerbose = values.verbose;
  const skipped = skippedFiles(opened.folders);
  printReport(
    run,
    first && !second && opened.folders.length === 0
      ? reportOfPlan(first, { basis, isVerbose, givesReasons: isVerbose })
      : reportOfFolder(plans, { basis, isVerbose, unsure, correction, skipped, runningWithoutFile: [] }),
  );
  tell(
    ...unsure.map(({ files }) => `${files.join(' + ')} may be no stack of this swarm. To deploy it, name the file.`),
  );
  if (!first) throw new Error('found no stack that is surely meant for this swarm, so nothing was sent');

  const services = cluster?.services ?? [];
  const registry = answersForDocker(answers, withRegistryAuth);
  const deployments: DeploymentInputs[] = [];
  for (const plan of plans) {
    const complete = tried.find(({ stack, isNeighbour }) => stack === plan.stack && !isNeighbour);
    if (!complete) throw new Error(`the stack ${plan.stack} wasn't tried`);
    refuseExamples(complete);

    const { stack, loaded, read } = complete;
    const loginOf = withRegistryAuth ? await readLogins(imagesOf(loaded.config)) : undefined;
    deployments.push({
      stack,
      read,
      registry,
      resolveImage,
      config: loaded.config,
      // The project's own deploy command may prune too.
      prune: values.prune || plan.services?.some(({ change }) => change === 'remove'),
      running: services.filter(({ Spec }) => Spec.Labels?.[stackLabel] === stack),
      registryAuth: loginOf && ((image) => loginOf(image) ?? emptyLogin),
    });
  }
  return { plans, services, deployments };
}

function refuseExamples({ stack, examples }: CompletedStack): void {
  const invented = [...examples.variables, ...examples.files.map(shownPath)];
  if (invented.length > 0)
    throw new Error(`the plan of ${stack} used examples for ${invented.join(', ')}. Give their real values`);
}

/** Returns the answers that the plan has assumed for a deployment with or without the user's logins. */
function answersForDocker(answers: RegistryAnswers, withRegistryAuth: boolean): RegistryAnswers {
  function adapt(answer: RegistryAnswer): RegistryAnswer {
    if (withRegistryAuth) return answer.kind === 'unknown' ? { ...answer, isDenied: false } : answer;
    return answer.kind === 'found' && answer.needsLogin ? { kind: 'unknown', why: 'no login', isDenied: true } : answer;
  }
  return new Map([...answers].map(([image, answer]) => [image, adapt(answer)]));
}

/** Returns the user's login for each of these images. Throws if one can't be read. */
export async function readLogins(images: readonly string[]): Promise<(image: string) => string | undefined> {
  const lookUp = userLogins();
  const logins = new Map<string, string | undefined>();
  for (const image of images) logins.set(taggedImage(image), (await lookUp(image))?.auth);
  return (image) => logins.get(taggedImage(image));
}
