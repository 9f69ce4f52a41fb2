import * as path from 'node:path';
import * as vscode from 'vscode';
import { stackLabel } from '../../stack';
import type { CompleteStack } from '../../trials/complete/fitting/complete-stack';
import { completeStack, hasMissingInputs, missingText } from '../../trials/complete/fitting/complete-stack';
import { missingPrerequisites } from '../../trials/complete/fitting/prerequisites';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { simulationIdentity } from '../stack-files/variables';
import { readAnswers, rememberAnswers } from './answers';
import type { StackCall } from './call';
import { chooseStack } from './choose-stack';
import { isSecretName } from './choose-variables';
import type { DeployResult } from './deploy';
import { deploy } from './deploy';
import type { StackOrigin } from './files';
import { baseName, loadDeployable, pathOfUri, throwRefusal } from './files';
import { connectionOf } from './real/settings';
import { askInForm } from './run-form/panel';

/**
 * *Run It Here*: deploys a stack file to the simulated swarm, and first supplies whatever the file needs but lacks. One
 * form shows the stack's name and the missing items, with an example for each variable. It opens only if something is
 * missing, or another stack has the name. For a running stack, it shows only newly missing items.
 */
export async function runHere(app: App, documents: StackDocuments, call: StackCall): Promise<DeployResult | undefined> {
  if (app.real !== undefined)
    throw new Error(
      t('The command "Run It Here" works only on the simulated swarm. Disconnect from {0} first.', app.real),
    );
  // Bind the client now, because the editor may connect to a real swarm while the form is open.
  const client = app.session.clientForCommand();
  const chosen = await chooseStack(documents, call, { asksName: false });
  if (!chosen) return undefined;
  const { file } = chosen;
  let { stack } = chosen;
  const { context } = app;
  const known = await readAnswers(context);
  const again = known.stacks.includes(stack) && isRunning(app, stack);
  const { source, env } = await documents.variables.usable(chosen, simulationIdentity);
  let complete = await loadCompleted(chosen, env, !call.isProgram);
  if (hasMissingInputs(complete.missing)) throw new Error(missingText(complete.missing));
  await throwRefusal(complete.loaded, complete.env);
  let lacking = await missingPrerequisites(client, complete.loaded.config, stack);
  let values = Object.fromEntries(complete.gaps.variables.map(({ name, example }) => [name, example]));
  if (!call.isProgram) {
    // Treat the values that the user typed earlier as unset, so that the form offers them again, unless the variables
    // file overrides them.
    const untyped = Object.fromEntries(Object.entries(env).filter(([name, value]) => source.values[name] !== value));
    const { variables, files } = (again ? complete : await loadCompleted(chosen, untyped, true)).gaps;
    const form = {
      title: t('Run {0}', baseName(file)),
      ...(!again && !chosen.declared && { stack }),
      fields: variables.map(({ name, isRequired, example }) => ({
        name,
        isRequired,
        value: source.values[name] ?? example,
        isHidden: name in source.values && isSecretName(name),
      })),
      files: again ? files.filter((name) => !known.files.includes(name)) : files,
      commands: lacking.flatMap(({ commands }) => commands),
    };
    const isNameTaken = form.stack !== undefined && isRunning(app, stack) && documents.names.known(file) !== stack;
    if (isNameTaken || form.fields.length + form.files.length + form.commands.length > 0) {
      const answer = await askInForm(context.extensionUri, form);
      if (!answer) return undefined;
      stack = answer.stack ?? stack;
      values = answer.values;
      await rememberAnswers(context, { files: form.files });
      complete = await loadCompleted(chosen, { ...env, ...values }, true);
      lacking = await missingPrerequisites(client, complete.loaded.config, stack);
    }
  }
  if (Object.keys(values).length > 0)
    await documents.variables.choose(chosen, simulationIdentity, {
      ...source,
      values: { ...source.values, ...values },
    });
  for (const { add } of lacking) await add();
  await rememberAnswers(context, { stacks: [stack] });
  if (!call.isProgram) {
    await vscode.commands.executeCommand('swarmscope.showTopology', { beside: true });
    await vscode.window.showTextDocument(file, { viewColumn: vscode.ViewColumn.One });
  }
  return deploy(app, documents, { ...call, file, stack }, undefined, { ...complete, createsFolders: true, client });
}

const isRunning = ({ model }: App, stack: string): boolean =>
  model.objects.services.values().some(({ Spec }) => Spec.Labels?.[stackLabel] === stack);

/** Runs `docker stack deploy` on a file. A stack that *Run It Here* deployed is updated with the same answers. */
export async function deployOrUpdate(
  app: App,
  documents: StackDocuments,
  call: StackCall,
): Promise<DeployResult | undefined> {
  const chosen = await chooseStack(documents, call, { asksName: false, connection: connectionOf(app) });
  if (!chosen) return undefined;
  const { file, stack, declared } = chosen;
  const isHere = app.real === undefined && !call.isProgram && isRunning(app, stack);
  const again = isHere && (await readAnswers(app.context)).stacks.includes(stack);
  return (again ? runHere : deploy)(app, documents, { ...call, file, ...(declared && { stack }) });
}

/**
 * Loads a stack file and fills in its missing parts. With `fillsAll`, everything that is missing gets an example value.
 */
async function loadCompleted(
  origin: StackOrigin,
  env: CompleteStack['env'],
  fillsAll: boolean,
): Promise<CompleteStack> {
  return completeStack(
    origin.files.map(pathOfUri),
    { folder: path.dirname(pathOfUri(origin.file)), ...(await loadDeployable(origin, env)) },
    { fillsGaps: true, fillsAll, readsDotEnv: false },
  );
}
