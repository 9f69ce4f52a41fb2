import type * as vscode from 'vscode';
import { stackOf } from '../../observation/observation';
import { StackView } from '../../stack/checks/stack-view';
import { shortName } from '../../stack/convert/namespace';
import { SourceDocument } from '../../stack/yaml/source';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { commandTarget } from '../commands/command';
import type { StackDocuments } from '../stack-files/documents';
import { fileBeside, loadFile } from '../stacks/files';
import { filesOfRunningStack, openLine } from '../stacks/open-place';
import type { RunningStacks } from './running-stacks';

interface StackText {
  readonly uri: vscode.Uri;
  readonly document: SourceDocument;
}

/** Opens a service's first line in its stack file, or else in the YAML of the running stack. */
export async function openServiceFile(
  app: App,
  input: CommandInput,
  documents: StackDocuments,
  running: RunningStacks,
): Promise<void> {
  const object = await commandTarget(app, 'service', input);
  if (!object) return;

  const service = app.model.objects.services.get(object.id);
  if (!service) throw new Error(t('The service is gone.'));

  const stack = stackOf(service) ?? '';
  const path = ['services', shortName(stack, service.Spec.Name)];
  const local = stack ? await findInFiles(documents, stack, path).catch(() => undefined) : undefined;
  const { uri, document } = local ?? (await readRunning(running, stack));

  const { key, value } = document.locate(path);
  await openLine(uri, { line: document.position((key ?? value).start).line, start: 0, end: 0 });
}

/** Throws if the stack's files are unreadable. */
async function findInFiles(
  documents: StackDocuments,
  stack: string,
  path: readonly string[],
): Promise<StackText | undefined> {
  const origin = await filesOfRunningStack(documents, stack);
  if (!origin) return undefined;

  const { env } = await documents.variables.of(origin);
  const view = new StackView(await loadFile(origin, env), stack);
  if (!view.has(path)) return undefined;

  const { name, document } = view.sourceOf(path);
  return { uri: fileBeside(origin.file, name), document };
}

async function readRunning(running: RunningStacks, stack: string): Promise<StackText> {
  const opened = await running.open(stack);
  return { uri: opened.uri, document: new SourceDocument(opened.getText()) };
}
