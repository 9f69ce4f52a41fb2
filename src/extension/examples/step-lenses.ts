import * as vscode from 'vscode';
import type { App } from '../app';
import { eachSecond } from '../ui/each-second';
import { showError } from '../ui/errors';
import { examples } from './catalogue';
import { exampleUri, isExample } from './files';
import { nextSteps, takeStep } from './next-steps';

const COMMAND = 'swarmscope.tryStep';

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
        provideCodeLenses: ({ uri }) =>
          stepsAt(uri).map(({ label, view }, index, steps) => {
            // Each view's steps have their own line, and only the first has an icon, so that they fit beside the topology.
            const line = view === steps[0]?.view ? 0 : 1;
            const title = index === 0 ? `$(play) ${label}` : label;
            const command = { title, command: COMMAND, arguments: [uri, label] };
            return new vscode.CodeLens(new vscode.Range(line, 0, line, 0), command);
          }),
      },
    ),
    vscode.commands.registerCommand(COMMAND, async (uri: vscode.Uri, wanted: string) => {
      const steps = stepsAt(uri);
      const step = steps.find(({ label }) => label === wanted);
      if (step) await takeStep(app, steps, step).catch((error: unknown) => showError(app.log, error));
    }),
  );
}
