import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { eachSecond } from '../ui/each-second';
import { showError } from '../ui/errors';
import { examples } from './catalogue';
import { exampleUri, isExample } from './files';
import { nextSteps, takeStep } from './next-steps';

const COMMAND = 'swarmscope.tryStep';
const servicesKey = /^services:/m;

/**
 * Shows the next steps as code lenses above a running example's stack file, because a notification disappears after a
 * few seconds.
 */
export function registerStepLenses(app: App): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const stepsAt = (uri: vscode.Uri) => {
    const example = examples.find(({ id }) => isExample(uri) && exampleUri(id).path === uri.path);
    const services = app.model.objects.services.values();
    const runs = example && services.some(({ Spec }) => Spec.Name.startsWith(`${example.id}_`));
    return runs && app.model.simulated ? nextSteps(app, example) : [];
  };
  return vscode.Disposable.from(
    changed,
    app.onDidChange(eachSecond(() => changed.fire())),
    vscode.languages.registerCodeLensProvider(
      { scheme: exampleUri('').scheme },
      {
        onDidChangeCodeLenses: changed.event,
        provideCodeLenses(document) {
          const [first, ...others] = stepsAt(document.uri);
          if (!first) return [];

          // The row has to fit beside the map.
          const { range } = document.lineAt(document.positionAt(document.getText().search(servicesKey)));
          const lens = (title: string, label?: string) =>
            new vscode.CodeLens(range, { title, command: COMMAND, arguments: [document.uri, label] });
          return [lens(`$(play) ${first.label}`, first.label), ...(others.length > 0 ? [lens(t('Try More…'))] : [])];
        },
      },
    ),
    vscode.commands.registerCommand(COMMAND, async (uri: vscode.Uri, wanted?: string) => {
      const steps = stepsAt(uri);
      const step = wanted
        ? steps.find(({ label }) => label === wanted)
        : await vscode.window.showQuickPick(steps.slice(1), { placeHolder: t('Choose an action') });
      if (step) await takeStep(app, steps, step).catch((error: unknown) => showError(app.log, error));
    }),
  );
}
