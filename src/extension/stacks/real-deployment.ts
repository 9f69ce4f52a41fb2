// Opens a real stack's saved states and rolls the stack back, with the same code as `swarmscope deploy`.

import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { openDeploymentFile } from '../../client/node/deployment-files';
import type { SavedState } from '../../trials/deploy/history';
import { History } from '../../trials/deploy/history';
import { prepareRollback } from '../../trials/deploy/rollback';
import { describeUnfinished, isHalfWay, servicesOfStack } from '../../trials/deploy/send';
import type { PreparedChange } from '../../trials/run/prepared/prepare';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { isComplete, throwUnlessComplete } from '../commands/change-texts';
import { runChange } from '../commands/confirm-write';
import { requestsProposal } from '../commands/forecast-change';
import { confirm } from '../ui/buttons';
import { followChange } from '../ui/convergence';
import type { EditorDialogs } from './send-deployment';
import { startDeployment } from './send-deployment';

/** A stack on a real swarm, with its saved states. */
export interface RealStack {
  readonly client: EngineClient;
  readonly history: History;
  readonly registryAuth: (image: string) => string | undefined;
}

export const openHistory = async (client: EngineClient, stack: string): Promise<History> =>
  new History(await openDeploymentFile(client, stack), stack);

/** Says where things stand if the last deployment or rollback has stopped half way. */
export async function describeHalfWay(client: EngineClient, stack: string, running: readonly Service[]) {
  const state = await (await openHistory(client, stack)).latest();
  const message = state && isHalfWay(state) && describeUnfinished(stack, state, running);
  return message ? editorText(message) : undefined;
}

/** Takes a deployment back, with a forecast and a question like any other change. It keeps what others have done since. */
export async function rollBack(app: App, real: RealStack, state: SavedState): Promise<void> {
  const { client, history, registryAuth } = real;
  const { stack } = history;
  const question = t('Roll back the deployment of {0}?', stack);
  const created = state.created.map(({ name }) => name).join(', ');
  const removal = created && t('Removed unless in use: {0}', created);

  const prepare = () => prepareRollback(client, stack, state, { loginOf: registryAuth, keepsEdits: true });
  const send = (change: PreparedChange<string[]>) =>
    startDeployment(app, { client, history, restores: state }, change, rollbackDialogs(app, real));

  // A deployment that has stopped before its first service leaves only objects, which need no forecast.
  if (removal && state.written.length === 0) {
    if (await confirm(question, t('Roll Back'), removal)) await send((await prepare()).change);
    return;
  }

  await runChange<string[], void>(app, client, {
    question,
    button: t('Roll Back'),
    async prepare() {
      return { ...requestsProposal((await prepare()).change), notes: removal ? [removal] : [] };
    },
    send,
    done: (applied) => throwUnlessComplete(app, applied),
  });
}

function rollbackDialogs(app: App, { client, history: { stack } }: RealStack): EditorDialogs<string[]> {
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
