import * as vscode from 'vscode';
import type { EngineClient } from '../../client/engine-client';
import type { SentStep } from '../../deploy/writes/apply';
import { applyChange } from '../../deploy/writes/apply';
import { removeStack } from '../../stack';
import type { Step, Write } from '../../trials/run/prepared/prepare';
import { prepareChange, removesRecord } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { throwUnlessComplete } from '../commands/change-texts';
import { pause, runChange } from '../commands/confirm-write';
import { requestsProposal } from '../commands/forecast-change';
import type { StackDocuments } from '../stack-files/documents';
import { takeBackButton } from '../timeline/undo';
import { endCommand, showsSteps } from '../ui/ending';
import type { StackCall } from './call';
import { chooseStack } from './choose-stack';
import { snapshotStack } from './restore';
import { stepReporter } from './send-deployment';

/**
 * A network can't be removed until its last container has left. These are the number of retries and their delay in
 * milliseconds.
 */
const retries = { most: 20, wait: 500 };

/** Runs `docker stack rm`. A program passes `{ stack }` or `{ file }`. */
export async function remove(
  app: App,
  documents: StackDocuments,
  call: StackCall,
): Promise<{ stack: string } | undefined> {
  const stack = call.stack ?? (await chooseStack(documents, call, { asksName: false }))?.stack;
  if (stack === undefined) return undefined;
  const client = app.session.clientForCommand();
  const { services, networks, secrets, configs } = await snapshotStack(client, stack);
  const all = services.length + networks.length + secrets.length + configs.length;
  if (all === 0) throw new Error(`Nothing found in stack: ${stack}`);

  const where = { location: vscode.ProgressLocation.Window, title: t('Removing the stack {0}', stack) };
  if (call.isProgram) {
    await vscode.window.withProgress(where, (progress) =>
      removeAll(app, client, stack, (message) => progress.report({ message })),
    );
    app.model.touchAll();
    return { stack };
  }

  const write: Write = (to) => removeStack(to, stack, {});
  return runChange(app, client, {
    question: t('Remove the stack {0}?', stack),
    button: t('Remove'),
    async prepare() {
      const change = { ...(await prepareChange(client, write)), wholeStack: stack };
      const send = async () =>
        vscode.window.withProgress(where, (progress) =>
          applyChange(client, change, { pause, onStep: stepReporter(app, progress) }),
        );
      return { ...requestsProposal(change), warning: removalWarning(change.steps), send };
    },
    done(applied) {
      app.model.touchAll();
      throwUnlessComplete(app, applied);
      reportRemoval(app, documents, stack, applied.sent);
      return { stack };
    },
  });
}

function removalWarning(steps: readonly Step[]): string {
  const count = (wanted: string) => steps.filter((step) => step.kind === wanted && !removesRecord(step)).length;
  const objects = t(
    'This removes its services ({0}), networks ({1}), secrets ({2}) and configs ({3}). Volumes stay.',
    count('services'),
    count('networks'),
    count('secrets'),
    count('configs'),
  );
  return steps.some(removesRecord)
    ? `${objects} ${t('Its releases go too, so you can’t roll back afterwards.')}`
    : objects;
}

async function removeAll(
  app: App,
  client: EngineClient,
  stack: string,
  onProgress: (line: string) => void,
): Promise<void> {
  for (let tries = retries.most; ; tries--) {
    const failures: string[] = [];
    const out = (text: string) => {
      app.log.info(text.trimEnd());
      onProgress(text.trimEnd());
    };
    if (await removeStack(client, stack, { out, err: (text) => failures.push(text) })) return;
    app.model.touchAll();
    if (tries === 0 || failures.some((text) => !/remove network/.test(text))) throw new Error(failures.join('\n'));
    await new Promise((done) => setTimeout(done, retries.wait));
  }
}

/** A real swarm doesn't give its secrets back, so there only the file can restore the stack. */
function reportRemoval(app: App, documents: StackDocuments, stack: string, sent: readonly SentStep[]): void {
  const file = documents.names.fileOf(stack)?.toString();
  const run = () => vscode.commands.executeCommand('swarmscope.deployStack', { file, stack, asks: true });
  const back = takeBackButton(app) ?? (file !== undefined && { label: t('Deploy Again'), run });
  // A node keeps a removed network until the last container has left it.
  const isTrue = showsSteps(sent.filter(({ kind }) => kind !== 'networks'));
  endCommand(app, { text: t('The stack {0} is removed.', stack), isTrue, buttons: [back] });
}
