import * as vscode from 'vscode';
import { stackLabel } from '../../stack';
import type { StackView } from '../../stack/checks/stack-view';
import { deployedService } from '../../stack/language';
import { isGlobal } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import { joinDescription } from '../../views/model/rows/rows';
import { hasCompleted, replicasOf, serviceProblemText } from '../../views/model/rows/service-rows';
import { stackCount } from '../../views/model/rows/stack-rows';
import { outageText } from '../../views/model/status';
import type { App } from '../app';
import { isExample } from '../examples/files';
import { changesSwarm } from '../manifest/commands';
import type { ParsedStack, StackDocuments } from '../stack-files/documents';
import { eachSecond } from '../ui/each-second';
import { usesVariables } from './files';

/** The code lenses of a stack file: its actions, and the state of its deployed services. */
export class StackLenses implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.#changed.event;
  readonly #subscriptions: vscode.Disposable[];

  constructor(
    private readonly app: App,
    private readonly documents: StackDocuments,
  ) {
    const selector = [{ language: 'yaml' }, { language: 'dockercompose' }];
    this.#subscriptions = [
      this.#changed,
      app.onDidChange(eachSecond(() => this.#changed.fire())),
      { dispose: app.model.onDidChange(({ clock }) => clock && this.#changed.fire()) },
      documents.names.onDidChange(() => this.#changed.fire()),
      documents.variables.onDidChange(() => this.#changed.fire()),
      vscode.languages.registerCodeLensProvider(selector, this),
    ];
  }

  async provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    if (!this.documents.isStackDocument(document)) return [];
    const read = await this.documents.readable(document);
    if (!read) return [];
    const { view } = read.symbols(this.documents.names.of(document.uri));
    const { real, readOnly } = this.app;
    return [...this.#forFile(document, view, read), ...this.#forServices(document, view)].flatMap((lens) => {
      const { command, range } = lens;
      if (!command || !changesSwarm(command.command.replace('swarmscope.', ''))) return lens;
      if (readOnly) return [];
      return real ? new vscode.CodeLens(range, { ...command, title: t('{0} (real swarm)…', command.title) }) : lens;
    });
  }

  #forFile({ uri }: vscode.TextDocument, view: StackView, read: ParsedStack): vscode.CodeLens[] {
    const range = this.#lineOf(view, ['services']);
    if (!range) return [];
    const stack = view.name!;
    const services = this.app.model.objects.services.values().filter(({ Spec }) => Spec.Labels?.[stackLabel] === stack);
    const lens = (title: string, command: string, tooltip: string) =>
      new vscode.CodeLens(range, { title, command: `swarmscope.${command}`, tooltip, arguments: [uri] });
    const isThere = services.length > 0;
    // A running example's next steps take this row.
    if (isThere && isExample(uri) && this.app.model.simulated) return [];

    const deploy = lens(t('Deploy'), 'deployStack', t('Deploy this file as a stack to the current swarm'));
    const run =
      this.app.real === undefined
        ? lens(
            t('Run'),
            'runHere',
            t(
              'Deploy this file to the simulated swarm, after creating any networks, secrets and other resources that it needs',
            ),
          )
        : deploy;
    const releases = new vscode.CodeLens(range, {
      title: t('Releases'),
      command: 'swarmscope.showReleases',
      tooltip: t('Releases of {0}', stack),
      arguments: [{ stack, asks: true }],
    });
    return [
      lens(t('Map'), 'previewConnections', t('Show the connections of this file, without deploying it')),
      lens(t('Plan'), 'planStack', t('Test the deployment on a copy of the swarm, and see the result')),
      isThere ? deploy : run,
      ...(usesVariables(read.stack)
        ? [
            lens(
              read.variables.title,
              'chooseVariables',
              t('Choose the variables that this stack uses on the current swarm'),
            ),
          ]
        : []),
      ...(isThere && this.app.real !== undefined ? [releases] : []),
      ...(isThere
        ? [
            lens(t('Remove'), 'removeStack', t('Remove the stack {0} from the swarm', stack)),
            new vscode.CodeLens(range, {
              title: joinDescription(
                services.every((service) => hasCompleted(this.app.model, service))
                  ? t('completed')
                  : t('{0} tasks running', stackCount(this.app.model, services)),
                outageText(this.app.model),
              ),
              command: 'swarmscope.revealRow',
              tooltip: t('Show {0}', stack),
              arguments: [{ type: 'stack', id: stack }],
            }),
          ]
        : []),
    ];
  }

  #forServices(_: vscode.TextDocument, view: StackView): vscode.CodeLens[] {
    const cluster = { services: this.app.model.objects.services.values() };
    return view.services.flatMap(([name]) => {
      const service = deployedService(view, name, cluster);
      const range = service && this.#lineOf(view, ['services', name]);
      if (!service || !range) return [];
      const row = { type: 'service', id: service.ID, name: service.Spec.Name };
      // Pass the service in the same form as a webview's context menu does.
      const call = [{ webview: 'stack', row }];
      const state = new vscode.CodeLens(range, {
        title: joinDescription(
          hasCompleted(this.app.model, service)
            ? t('completed')
            : t('running {0}', replicasOf(this.app.model, service)),
          outageText(this.app.model) ?? serviceProblemText(this.app.model, service),
        ),
        command: 'swarmscope.showLogs',
        tooltip: t('Show the logs'),
        arguments: call,
      });
      if (isGlobal(service.Spec)) return [state];
      const scale = { title: t('Scale'), command: 'swarmscope.scaleService', arguments: call };
      return [state, new vscode.CodeLens(range, scale)];
    });
  }

  #lineOf(view: StackView, path: readonly string[]): vscode.Range | undefined {
    if (!view.has(path)) return undefined;
    const { document } = view.sourceOf(path);
    const { line, column } = document.position(view.keyRange(path).start);
    return new vscode.Range(line - 1, column - 1, line - 1, column - 1);
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}
