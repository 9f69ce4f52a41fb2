// Makes the releases of a stack on a real swarm, and rolls them back, with the same code as `swarmscope deploy`.

import type { EngineClient } from '../../client/engine-client';
import { readSavedStates } from '../../client/node/deployment-files';
import { readCommit } from '../../client/node/git/commit';
import { machineName, userName } from '../../client/node/home';
import { readBuilds } from '../../deploy/builds';
import type { Session } from '../../deploy/deploy';
import type { History } from '../../deploy/history';
import { readHistory } from '../../deploy/history';
import { findOpenRecord } from '../../deploy/recording';
import type { LoginOf } from '../../deploy/release';
import { makeRelease } from '../../deploy/release';
import { findTarget, makeRollback } from '../../deploy/rollback';
import type { RegistryAnswers } from '../../stack/change/registry';
import { imagesOf } from '../../stack/change/registry';
import type { DeployedService } from '../../stack/deploy/deploy';
import { isSound } from '../../stack/releases/state';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { isComplete, throwUnlessComplete } from '../commands/change-texts';
import { pause, runChange } from '../commands/confirm-write';
import { requestsProposal } from '../commands/forecast-change';
import { confirm } from '../ui/buttons';
import { followChange } from '../ui/convergence';
import type { Deployment } from './deployment';
import type { EditorDialogs, StackChange } from './send-deployment';
import { servicesOfStack, startDeployment } from './send-deployment';

export interface RealStack {
  readonly client: EngineClient;
  readonly stack: string;
  readonly registryAuth: LoginOf;
}

async function readRealStack({ client, stack }: RealStack): Promise<{ history: History; session: Session }> {
  const [cluster, info] = await Promise.all([readCluster(client), client.system.info()]);
  if (findOpenRecord(cluster, stack, Date))
    throw new Error(t('Another run is sending the stack {0}. Try again in a moment.', stack));

  const history = readHistory(cluster, stack, await readSavedStates(info, stack));
  const builds = await readBuilds(client, history.state);
  const clock = { now: Date.now, sleep: pause };
  return { history, session: { client, clock, builds, sender: `${userName()}@${machineName()}`, alwaysWaits: true } };
}

export async function prepareRelease(
  deployment: Deployment,
  registry: RegistryAnswers,
): Promise<StackChange<DeployedService[]>> {
  const { client, loaded, variables, read, prune = false, registryAuth } = deployment;
  const { history, session } = await readRealStack(deployment);
  const { commit } = await readCommit(loaded.folder, loaded.folder, []);

  const loginOf = imagesOf(loaded.config).some(registryAuth) ? registryAuth : undefined;
  const settings = { prune, resolveImage: 'always', registry, loginOf, commit } as const;
  const release = await makeRelease({ loaded, env: variables.env, read, cutVariables: [] }, history, settings);
  const change = await release.prepare(client);
  return { ...change, result: [...change.result], real: { session, release } };
}

/** Says so if the last deployment or rollback has stopped half way. */
export function describeHalfWay({ stack, records }: History): string | undefined {
  const newest = records.at(-1);
  const isHalfWay = newest && !isSound(newest) && newest.result !== 'failed';
  return isHalfWay ? t('Release {0} of {1} has stopped half way.', newest.number, stack) : undefined;
}

/** Takes a release back, with a forecast and a question like any other change. */
export async function rollBack(app: App, real: RealStack, number: number): Promise<void> {
  const { client, stack, registryAuth } = real;
  const question = t('Roll back the deployment of {0}?', stack);

  async function prepare(): Promise<StackChange<readonly unknown[]>> {
    const { history, session } = await readRealStack(real);
    const newest = history.records.at(-1);
    if (newest?.number !== number) throw new Error(t('The stack {0} has changed since release {1}.', stack, number));

    const target = findTarget(history, isSound(newest) ? 'previous' : 'before-failure');
    const release = makeRollback(history, target, registryAuth);
    return { ...(await release.prepare(client)), real: { session, release } };
  }
  const send = (change: StackChange<readonly unknown[]>) =>
    startDeployment(app, client, change, rollbackDialogs(app, real));

  // A release that has stopped before its first service leaves only unused objects, which need no forecast.
  const change = await prepare();
  if (change.steps.length === 0) {
    if (await confirm(question, t('Roll Back'), t('No service changes.'))) await send(change);
    return;
  }

  await runChange<readonly unknown[], void>(app, client, {
    question,
    button: t('Roll Back'),
    prepare: async () => requestsProposal(await prepare()),
    send,
    done: (applied) => throwUnlessComplete(app, applied),
  });
}

function rollbackDialogs(app: App, { client, stack }: RealStack): EditorDialogs<readonly unknown[]> {
  let ids: string[] = [];

  return {
    async showSending(send) {
      const sent = await send({});
      app.model.touchAll();
      if (isComplete(sent.applied)) ids = (await servicesOfStack(client, stack)).map(({ ID }) => ID);
      return sent;
    },
    follow() {
      const done = t('The deployment of {0} is rolled back.', stack);
      const failed = t('The deployment of {0} is rolled back, but the stack isn’t well.', stack);
      return followChange(app, ids, t('Rolling back the deployment of {0}', stack), { done, failed, isThorough: true });
    },
  };
}
