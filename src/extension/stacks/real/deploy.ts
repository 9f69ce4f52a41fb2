// Sends the release of a stack's files to a real swarm, for a user and for a program.
import { isOutdatedPlan } from '../../../deploy/recording';
import { imagesOf, resolveImages } from '../../../stack/change/registry';
import type { DeployedService } from '../../../stack/deploy/deploy';
import type { JudgedPlan } from '../../../trials/plan/plan';
import type { AppliedChange } from '../../../trials/run/prepared/apply';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { notifyWithButtons } from '../../ui/buttons';
import type { Deployment } from '../deployment';
import { deployedText, throwForProgram } from '../send-deployment';
import type { Headlines } from './ending';
import { describeEnding, endRelease, releasesButton } from './ending';
import type { NextRelease } from './release';
import { makeNextRelease } from './release';
import { isRolledBackAtOnce, rollBackButton, rollBackUnasked } from './roll-back';
import type { ReleaseChange, SentRelease } from './send';
import { sendRelease, startRelease } from './send';

type FileChange = ReleaseChange<DeployedService[]>;

/** Throws Docker's error if it would refuse the files. */
export async function prepareRelease({ settings }: Deployment, { session, release }: NextRelease): Promise<FileChange> {
  const change = await release.prepare(session.client);
  return { ...change, result: [...change.result], session, release, settings };
}

const titleOf = (stack: string): string => t('Deploying the stack {0}', stack);

function headlinesOf(stack: string, { result }: FileChange, { outcome }: SentRelease): Headlines {
  return {
    well:
      outcome === 'unchanged'
        ? t('The swarm already runs {0} as the files say.', stack)
        : deployedText(stack, result.length),
    failed: t('The deployment of {0} has failed.', stack),
    stopped: t('The deployment of {0} was stopped.', stack),
  };
}

export function startDeployment(
  app: App,
  { stack, onSent }: Deployment,
  change: FileChange,
  plan: JudgedPlan | undefined,
): Promise<AppliedChange<DeployedService[]>> {
  return startRelease(app, change, { title: titleOf(stack), planned: plan?.judgements, onSent }, async (sent) => {
    const headlines = headlinesOf(stack, change, sent);
    const takeBack = rollBackButton(app, change, sent);
    if (!sent.record || !isRolledBackAtOnce(change, sent)) return endRelease(app, change, sent, headlines, takeBack);

    const failure = describeEnding(app, stack, sent, headlines).text;
    app.log.warn(failure);
    const { isBack, text } = await rollBackUnasked(app, change, sent.record);
    notifyWithButtons(app.log, 'error', `${failure} ${text}`, [!isBack && takeBack, releasesButton(stack)]);
  });
}

/** Only the engine's refusal shows that a secret from another tool needs a new version, so a release may be made again. */
async function sendUnplanned(app: App, deployment: Deployment, waits: boolean) {
  const { client, stack, loaded, registryAuth } = deployment;
  const registry = await resolveImages(client, imagesOf(loaded.config), registryAuth);

  for (const refused = new Set<string>(); ;) {
    const change = await prepareRelease(deployment, await makeNextRelease(deployment, registry, refused));
    try {
      return { change, sent: await sendRelease(app, change, { title: titleOf(stack), detaches: !waits }) };
    } catch (error) {
      const secret = isOutdatedPlan(error) ? error.changedSecret : undefined;
      if (secret === undefined || refused.has(secret)) throw error;
      refused.add(secret);
    }
  }
}

/** Deploys without a plan or a question. Throws unless all was sent, and with `waits`, unless the stack is well. */
export async function deployForProgram(app: App, deployment: Deployment, waits: boolean): Promise<DeployedService[]> {
  const { stack } = deployment;
  const { change, sent } = await sendUnplanned(app, deployment, waits);
  const { outcome, applied, record } = sent;
  const rollback = record && isRolledBackAtOnce(change, sent) ? await rollBackUnasked(app, change, record) : undefined;

  if (applied && outcome === 'stopped') throwForProgram(app, applied);
  const isDetached = outcome === 'abandoned' && !waits && applied?.unsent.length === 0;
  if (outcome === 'well' || outcome === 'unchanged' || isDetached) return change.result;

  const { text } = describeEnding(app, stack, sent, headlinesOf(stack, change, sent));
  throw new Error(rollback ? `${text} ${rollback.text}` : text);
}
