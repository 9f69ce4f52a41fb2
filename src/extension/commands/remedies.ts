import * as vscode from 'vscode';
import type { Service } from '../../api';
import type { SwarmProblem } from '../../diagnosis';
import { oneLine } from '../../formats/one-line';
import { t } from '../../views/model/l10n';
import type { Remedy } from '../../views/model/remedies';
import { editorCommand, remediesOf } from '../../views/model/remedies';
import { findMissingVariable } from '../../views/model/required-variables';
import { hostname } from '../../views/model/rows/node-rows';
import type { App } from '../app';
import { changesSwarm } from '../manifest/commands';
import type { Command } from './command';

/** The ID of the command behind the fix buttons in hovers and diagnoses. */
export const remedyCommand = 'swarmscope.applyRemedy';

export interface RemedyButton {
  readonly label: string;
  readonly argument:
    | ({ readonly remedy: string; readonly service?: string | undefined; readonly name?: string | undefined } & Pick<
        Remedy,
        'entries' | 'node' | 'stack' | 'target'
      >)
    | { readonly copy: string };
}

/**
 * Returns the buttons that fix a diagnosed problem. Omits those that write if the swarm can't be made writable: in the
 * past, in a file or in another window.
 */
export function remedyButtons(app: App, finding: SwarmProblem, service: Service | undefined): RemedyButton[] {
  const isFixed = app.real === undefined && (app.readOnly || Boolean(app.model.clock?.present));
  const line = editorCommand(finding.command);
  return [
    ...remediesOf(finding, service, findMissingVariable(app.model, finding))
      .filter(({ command }) => !(isFixed && changesSwarm(command)))
      .map(({ command, label, ...more }) => ({
        label,
        argument: { remedy: command, service: service?.ID, name: service?.Spec.Name, ...more },
      })),
    ...(line ? [{ label: t('Copy Command'), argument: { copy: oneLine(line) } }] : []),
  ];
}

/**
 * Runs a suggested fix as if it were chosen from the service's menu. On a read-only connection, it first offers to
 * allow changes.
 */
export const applyRemedy: Command = {
  id: 'applyRemedy',
  opens: false,
  async run(app, input) {
    const copy = input.text('copy');
    if (copy !== undefined) {
      await vscode.env.clipboard.writeText(copy);
      vscode.window.setStatusBarMessage(t('Copied.'), 3_000);
      return;
    }
    const remedy = input.text('remedy') ?? '';
    const stack = input.text('stack');
    if (stack !== undefined) {
      await vscode.commands.executeCommand(`swarmscope.${remedy}`, { stack, asks: true, isForShownSwarm: true });
      return;
    }

    const id = input.text('service');
    const name = input.text('name') ?? '';
    const isRefused = () => changesSwarm(remedy) && app.readOnly;
    if (isRefused() && app.real !== undefined) await vscode.commands.executeCommand('swarmscope.allowChanges');
    if (isRefused()) return;
    const node = app.model.objects.nodes.get(input.text('node') ?? '');
    const row = node ? { type: 'node', id: node.ID, name: hostname(node) } : id && { type: 'service', id, name };
    const entries = input.form?.entries;
    const argument = row || entries ? { webview: 'remedy', row, entries, target: input.text('target') } : undefined;
    await vscode.commands.executeCommand(`swarmscope.${remedy}`, argument);
  },
};
