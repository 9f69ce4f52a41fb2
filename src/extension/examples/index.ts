import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import type { CommandInput } from '../commands/command';
import { registerAll } from '../commands/command';
import type { StackDocuments } from '../stack-files/documents';
import type { DeployResult } from '../stacks/deploy';
import { deploy } from '../stacks/deploy';
import { loadFile } from '../stacks/files';
import { notifyWithButtons } from '../ui/buttons';
import { showError } from '../ui/errors';
import type { Example } from './catalogue';
import { examples } from './catalogue';
import { exampleUri, registerExampleFiles } from './files';
import { learn } from './learn';
import { nextSteps, offerSteps } from './next-steps';
import { findObstacle } from './obstacles';
import { speedUpClock } from './speed-up';
import { registerStepLenses } from './step-lenses';

export function registerExamples(app: App, documents: StackDocuments): void {
  app.context.subscriptions.push(registerExampleFiles(app.context), registerStepLenses(app));
  const run = async (_app: App, input: CommandInput) => {
    const isProgram = input.text('example') !== undefined;
    const started = start(app, documents, input.text('example', 'id'), isProgram);
    return isProgram ? started : started.catch((error: unknown) => showError(app.log, error));
  };
  registerAll(app, [
    { id: 'startExample', opens: false, run },
    { id: 'learn', opens: false, run: learn },
  ]);
}

/** Starts the example that the user picks, or that a link (`'jobs'`) or a program (`{ example: 'jobs' }`) names. */
async function start(
  app: App,
  documents: StackDocuments,
  wanted: string | undefined,
  isProgram: boolean,
): Promise<DeployResult | undefined> {
  if (app.real !== undefined)
    throw new Error(t('Examples run on the simulated swarm. Disconnect from {0} first.', app.real));
  const example = wanted === undefined ? await choose() : examples.find(({ id }) => id === wanted);
  if (!example) {
    if (wanted === undefined) return undefined;
    throw new Error(`"${wanted}" isn’t an example. Choose one of: ${examples.map(({ id }) => id).join(', ')}`);
  }

  // A lesson's swarm is deleted with the next lesson, and the example would be lost with it.
  if (app.session.isInLesson) await vscode.commands.executeCommand('swarmscope.leaveLesson');
  await app.start(true);
  if (app.travel.moment !== undefined) await app.travel.present();
  if (!(await checkRoom(app, example, isProgram))) return undefined;

  // Open the topology first, so that the user sees the services appear.
  await vscode.commands.executeCommand('swarmscope.showTopology', {
    beside: true,
    view: example.link && 'connections',
  });
  const file = { viewColumn: vscode.ViewColumn.One, preview: false };
  const [deployed] = await Promise.all([
    run(app, documents, example, isProgram),
    vscode.window.showTextDocument(exampleUri(example.id), file),
  ]);
  return deployed;
}

/** Returns true if the whole example can start. Otherwise says why not, and offers a way on. */
async function checkRoom(app: App, { id, title }: Example, isProgram: boolean): Promise<boolean> {
  const { config } = await loadFile(exampleUri(id), {});
  await app.model.refresh();
  const hasManager = app.model.swarm === 'active';
  const obstacle = hasManager
    ? findObstacle(app.model, id, config)
    : t('It needs a manager in swarm mode, which came with Docker 1.12.');
  if (obstacle === undefined) return true;

  const text = `${t('The example "{0}" wasn’t started.', title())} ${obstacle}`;
  if (isProgram) throw new Error(text);

  const anew = {
    label: t('Start on a New Swarm'),
    async run() {
      if (app.session.isInLesson) await vscode.commands.executeCommand('swarmscope.leaveLesson');
      if (await vscode.commands.executeCommand('swarmscope.startOver'))
        await vscode.commands.executeCommand('swarmscope.startExample', id);
    },
  };
  const learn = { label: t('Learn…'), run: () => vscode.commands.executeCommand('swarmscope.learn') };
  // A new swarm follows the settings.
  const helpsAnew = setting('era') === '1.12' && setting('initialSwarm');
  notifyWithButtons(app.log, 'warning', text, [helpsAnew ? anew : learn]);
  return false;
}

async function run(
  app: App,
  documents: StackDocuments,
  example: Example,
  isProgram: boolean,
): Promise<DeployResult | undefined> {
  if (app.model.clock?.paused) await vscode.commands.executeCommand('swarmscope.resumeTime');

  let restoreSpeed = () => {};
  const call = { file: exampleUri(example.id), stack: example.id, isProgram, wait: true };
  const deployed = await deploy(app, documents, call, () => {
    restoreSpeed();
    const text = t('The example "{0}" is running. Try one of these actions, and watch the map:', example.title());
    void offerSteps(app, text, nextSteps(app, example));
  });
  // Speed up only now that the services exist: a busy machine needs seconds to create them.
  if (!isProgram) restoreSpeed = speedUpClock(app);
  return deployed;
}

async function choose(): Promise<Example | undefined> {
  const items = examples.map((example) => ({ label: example.title(), detail: example.teaches(), example }));
  const title = t('Start with an Example');
  return (await vscode.window.showQuickPick(items, { title, matchOnDetail: true }))?.example;
}
