// *Run All Stacks*: deploys the stacks of the workspace to the simulated swarm, after one form for what is missing.

import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { prepareDeployment } from '../../deploy/writes/deployment';
import { shortList } from '../../observation/swarm-problem';
import { combinedConfig } from '../../stack/project/together';
import type { CompletedStack } from '../../trials/analysis/analysis';
import { completeProject } from '../../trials/analysis/complete';
import { withExpandedPaths } from '../../trials/complete/fitting/path-templates';
import { missingPrerequisites } from '../../trials/complete/fitting/prerequisites';
import type { UnreadStack } from '../../trials/complete/repository/complete-stacks';
import { t } from '../../views/model/l10n';
import { editorInputs, sourcesOf } from '../analysis/inputs';
import { requestFor, withoutDescribedSwarm } from '../analysis/model/request';
import { workspaceStacks } from '../analysis/open';
import type { App } from '../app';
import { profileOf } from '../cluster/profile';
import { userFilesFor } from '../cluster/user-files';
import { asRehearsed, assumeFolders, assumeServices } from '../preview/model/assumed-swarm';
import type { Rehearsal } from '../preview/model/rehearse';
import type { StackDocuments } from '../stack-files/documents';
import { simulationIdentity } from '../stack-files/variables';
import { takeBackButton } from '../timeline/undo';
import { notifyWithButtons } from '../ui/buttons';
import { converge, showProgress } from '../ui/convergence';
import { notifyProgress } from '../ui/notify';
import { rememberAnswers } from './answers';
import type { StackCall } from './call';
import type { ChosenStack } from './choose-stack';
import { throwRefusal } from './files';
import { chooseVersion, rehearseStacks } from './run-all-rehearsal';
import { askInForm } from './run-form/panel';
import type { Field } from './run-form/protocol';
import { deployUnasked, servicesOfStack } from './send-deployment';

export interface RunAllResult {
  /** The deployed stacks, in their order. */
  readonly stacks: readonly string[];
  readonly failed: readonly UnreadStack[];
}

type ReadStacks = Awaited<ReturnType<typeof readStacks>>;
type ReadStack = ReadStacks['stacks'][number];

/** A program passes `{ wait? }`, and gets example values for everything that is missing. */
export async function runAll(app: App, documents: StackDocuments, call: StackCall): Promise<RunAllResult | undefined> {
  if (app.real !== undefined)
    throw new Error(
      t('The command "Run All Stacks" works only on the simulated swarm. Disconnect from {0} first.', app.real),
    );

  // Bind the client now, because the editor may connect to a real swarm while the form is open.
  const client = app.session.clientForCommand();
  const found = await notifyProgress({ title: t('Looking for stacks'), cancellable: true }, async (_, signal) => {
    const { chosen, leftOut } = await workspaceStacks(documents, signal, true);
    const read = await readStacks(documents, chosen);
    return signal.aborted ? undefined : { chosen, leftOut, ...read };
  });
  if (!found) return undefined;
  if (found.stacks.length === 0)
    throw new Error(
      [t('This workspace has no stack that can run.'), ...found.unread.map(failureText), ...found.leftOut].join('\n'),
    );

  const { stacks, unread, leftOut } = found;
  const questions = questionsFor(stacks);
  const form = {
    title: t('Run All Stacks'),
    stacks: stacks.map(
      ({ stack, files }) => `${stack}: ${files.map((file) => vscode.workspace.asRelativePath(file)).join(' + ')}`,
    ),
    leftOut: [...unread.map(failureText), ...leftOut],
    fields: questions.map(({ field }) => field),
    files: [...new Set(stacks.flatMap(({ gaps }) => gaps.files))],
    commands: (await additionsFor(client, stacks)).flatMap(({ commands }) => commands),
  };
  const answer = call.isProgram ? undefined : await askInForm(app.context.extensionUri, form);
  if (!answer && !call.isProgram) return undefined;

  for (const stack of stacks) {
    const typed = questions
      .filter(({ users }) => users.includes(stack))
      .map(({ variable, field }) => [variable, answer?.values[field.name] ?? field.value]);
    if (typed.length === 0) continue;

    const { source } = await documents.variables.of(stack, simulationIdentity);
    const values = { ...source.values, ...Object.fromEntries(typed) };
    await documents.variables.choose(stack, simulationIdentity, { ...source, values });
  }
  await rememberAnswers(app.context, { files: form.files, stacks: stacks.map(({ stack }) => stack) });

  const profile = await profileOf(client);
  const rehearsal = await rehearseStacks(documents, found.chosen, call.isProgram ? undefined : profile);
  if (!rehearsal) return undefined;

  const version = call.isProgram ? profile : await chooseVersion(app, rehearsal, profile);
  if (!version) return undefined;

  const target = version === profile ? client : app.session.clientForCommand();
  return deployAll(app, documents, target, await readStacks(documents, found.chosen), rehearsal, call);
}

const failureText = ({ stack, error }: UnreadStack): string => t('The stack {0} can’t run: {1}', stack, error);

/** Completes the stacks as the analysis does. One whose variables or files are wrong doesn't stop the others. */
async function readStacks(documents: StackDocuments, chosen: readonly ChosenStack[]) {
  const unread: UnreadStack[] = [];
  const fail = (stack: string, error: unknown) => {
    unread.push({ stack, error: messageOf(error) });
    return [];
  };
  const sources = [];
  for (const one of chosen)
    sources.push(...(await sourcesOf(documents, [one]).catch((error) => fail(one.stack, error))));

  const inputs = withoutDescribedSwarm(editorInputs(sources, chosen[0]?.file ?? vscode.Uri.file('/')));
  const [opened, request] = requestFor({ ...inputs, assumesAll: true });
  const completed = await completeProject(opened, request);
  for (const { stack, error } of completed.unread) fail(stack, error);

  const stacks: (ChosenStack & CompletedStack)[] = [];
  for (const complete of completed.stacks) {
    const origin = chosen.find(({ stack }) => stack === complete.stack);
    await throwRefusal(complete.loaded, complete.env).then(
      () => origin && stacks.push({ ...origin, ...complete }),
      (error) => fail(complete.stack, error),
    );
  }
  return { stacks, unread, disk: completed.settings.trial.disk };
}

const additionsFor = (client: EngineClient, stacks: readonly ReadStack[]) =>
  missingPrerequisites(client, combinedConfig(stacks), ...stacks.map(({ stack }) => stack));

/** Stacks share the field of a variable, unless they need different values, as for a published port. */
function questionsFor(stacks: readonly ReadStack[]) {
  const uses = stacks.flatMap((stack) => stack.gaps.variables.map((variable) => ({ ...variable, stack })));

  return [...Map.groupBy(uses, ({ name }) => name)].flatMap(([variable, all]) =>
    [...Map.groupBy(all, ({ example }) => example)].map(([value, same]) => {
      const users = same.map(({ stack }) => stack);
      const name =
        same.length === all.length ? variable : `${variable} (${users.map(({ stack }) => stack).join(', ')})`;
      const field: Field = { name, value, isRequired: same.some(({ isRequired }) => isRequired), isHidden: false };
      return { variable, users, field };
    }),
  );
}

/** A stack that the engine refuses doesn't stop the others. */
async function deployAll(
  app: App,
  { names }: StackDocuments,
  plain: EngineClient,
  { stacks, unread, disk }: ReadStacks,
  rehearsal: Rehearsal,
  call: StackCall,
): Promise<RunAllResult> {
  const { services, standIns } = rehearsal;
  const folders = vscode.workspace.workspaceFolders?.map(({ uri }) => uri.fsPath) ?? [];
  const client = userFilesFor(app, folders).withFiles(plain);
  const title = t('Deploying the stacks');
  const ids: string[] = [];
  const deployed: string[] = [];
  const failed = [...unread];

  if (!call.isProgram) await vscode.commands.executeCommand('swarmscope.showTopology');
  await notifyProgress({ title, cancellable: true }, async (progress, signal) => {
    for (const { add } of await additionsFor(plain, stacks)) await add();
    await assumeFolders(plain, combinedConfig(stacks.map(withExpandedPaths)), disk);

    for (const source of stacks) {
      if (signal.aborted) break;

      const { stack, loaded, read } = source;
      progress.report({ message: stack, increment: 100 / stacks.length });
      try {
        const config = asRehearsed(loaded.config, stack, rehearsal);
        const running = await servicesOfStack(client, stack);
        const change = await prepareDeployment(client, { config, stack, read, running, createsFolders: true });
        const sent = await deployUnasked(app, client, change);

        ids.push(...sent.map(({ id }) => id));
        deployed.push(stack);
        await names.remember(source, stack, simulationIdentity);
      } catch (error) {
        failed.push({ stack, error: messageOf(error) });
      }
    }

    // A service of the swarm may hold the port of an assumed proxy. That service then takes its place.
    if (!signal.aborted)
      ids.push(...(await assumeServices(plain, services, (error) => app.log.warn(messageOf(error)))));
  });
  app.model.touchAll();
  for (const failure of failed) app.log.error(failureText(failure));

  const result = { stacks: deployed, failed };
  if (call.wait) await converge(app, ids);
  if (call.isProgram) return result;

  const total = stacks.length + unread.length;
  const standing = [...services.map(({ Name }) => Name), ...standIns.keys()];
  const notes =
    standing.length > 0 ? [t('As in a plan, these services are only assumed to run: {0}.', shortList(standing))] : [];
  if (deployed.length === total) {
    const text = [t('All stacks are deployed, and their services are ready.'), ...notes].join(' ');
    showProgress(app, ids, title, { done: text });
  } else {
    const lines = [
      deployed.length === 0
        ? t('Swarmscope has deployed no stack.')
        : t('Swarmscope has deployed {0} of {1} stacks.', deployed.length, total),
    ];
    if (failed.length > 0)
      lines.push(
        t(
          'These stacks can’t run: {0}. To see why, run "Show Extension Log".',
          shortList(failed.map(({ stack }) => stack)),
        ),
      );
    notifyWithButtons(app.log, failed.length > 0 ? 'error' : 'information', lines.join(' '), [takeBackButton(app)]);
  }
  return result;
}
