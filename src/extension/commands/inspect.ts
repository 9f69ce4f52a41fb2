import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { ObjectType, RowObject } from '../../views/model/rows/rows';
import { joinDescription } from '../../views/model/rows/rows';
import { stackNameOf } from '../../views/model/rows/stack-rows';
import { outageText, whyUnknown } from '../../views/model/status';
import type { App } from '../app';
import type { ExplanationDocuments } from '../documents/explanation';
import type { InspectDocuments } from '../documents/inspect';
import { inspectUri } from '../documents/inspect';
import type { LogChannels } from '../documents/logs';
import { notify } from '../ui/notify';
import type { Command, CommandInput } from './command';
import { checkStillExists, commandTarget, pickerCandidates } from './command';

const types: readonly ObjectType[] = ['service', 'node', 'network', 'task', 'container', 'secret', 'config', 'volume'];

/**
 * Returns the object of a command that accepts several types. A program passes `{ type, id }`, or `{ service }`, `{
 * node }` and so on.
 */
export async function anyTarget(
  app: App,
  input: CommandInput,
  kinds: readonly ObjectType[],
): Promise<RowObject | undefined> {
  if (input.row && kinds.includes(input.row.type)) return checkStillExists(app, input.row);
  const named = kinds.find((kind) => input.text('type') === kind || input.text(kind) !== undefined);
  if (input.form) return commandTarget(app, named ?? (kinds[0] as ObjectType), input);
  const labels: Readonly<Partial<Record<ObjectType, string>>> = {
    service: t('Service'),
    node: t('Node'),
    network: t('Network'),
    task: t('Task'),
    secret: t('Secret'),
    config: t('Config'),
    volume: t('Volume'),
  };
  const picked = await vscode.window.showQuickPick(
    kinds.flatMap((type) => {
      const label = labels[type];
      return label ? [{ label, type }] : [];
    }),
    { placeHolder: t('Choose a kind of object') },
  );
  return picked && commandTarget(app, picked.type, input);
}

/** Above this many tasks, the log picker lists only services. A task's row still opens its log. */
const maxListedTasks = 5_000;

async function pickLog(app: App): Promise<RowObject | undefined> {
  const services = pickerCandidates(app, 'service');
  if (services.length === 0) {
    void notify('information', whyUnknown(app.model) ?? t('There are no services yet.'));
    return undefined;
  }
  const tasks = app.model.objects.tasks.size > maxListedTasks ? [] : pickerCandidates(app, 'task');
  const heading = (label: string) => ({ label, kind: vscode.QuickPickItemKind.Separator, object: undefined });
  const picked = await vscode.window.showQuickPick(
    [heading(t('Services')), ...services, heading(t('Tasks')), ...tasks],
    { placeHolder: joinDescription(t('Choose a service or a task'), outageText(app.model)), matchOnDescription: true },
  );
  return picked?.object;
}

async function showStackLogs({ model }: App, logs: LogChannels, stack: string): Promise<{ stack: string }> {
  const services = model.objects.services.values().filter((service) => stackNameOf(service) === stack);
  if (services.length === 0) throw new Error(whyUnknown(model) ?? t('The stack {0} has no services.', stack));

  const sources = services.map(({ ID }) => ({ type: 'service', id: ID }) as const);
  await logs.show(`stack:${stack}`, stack, sources);
  return { stack };
}

export function inspectCommands(inspect: InspectDocuments, why: ExplanationDocuments, logs: LogChannels): Command[] {
  return [
    {
      id: 'inspect',
      async run(app, input) {
        const object = await anyTarget(app, input, types);
        if (!object) return undefined;
        const document = await vscode.workspace.openTextDocument(inspectUri(object));
        await vscode.window.showTextDocument(document, { preview: true });
        return inspect.read(object.type, object.id);
      },
    },
    {
      id: 'showLogs',
      async run(app, input) {
        if (input.stack !== undefined) return showStackLogs(app, logs, input.stack);

        const object = await (input.row || input.form ? anyTarget(app, input, ['service', 'task']) : pickLog(app));
        if (!object) return undefined;
        await logs.show(object.id, object.name, [{ type: object.type as 'service' | 'task', id: object.id }]);
        return { [object.type]: object.id };
      },
    },
    {
      id: 'explainTask',
      async run(app, input) {
        const object = await commandTarget(app, 'task', input);
        if (!object) return undefined;
        const explanation = await why.explain(object.id);
        await why.show(object.id, object.name);
        return explanation;
      },
    },
    {
      id: 'copyId',
      async run(app, input) {
        const object = await anyTarget(app, input, types);
        if (!object) return undefined;
        await vscode.env.clipboard.writeText(object.id);
        return object.id;
      },
    },
    {
      id: 'copyName',
      async run(app, input) {
        const object = await anyTarget(app, input, types);
        if (!object) return undefined;
        await vscode.env.clipboard.writeText(object.name);
        return object.name;
      },
    },
    {
      id: 'showLog',
      run: async (app) => app.log.show(),
      opens: false,
    },
  ];
}
