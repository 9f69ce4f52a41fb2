// Opens a line for the links of maps, plans and the diagnosis.

import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { placeName, readPlace } from '../../formats/place';
import { stackOf } from '../../observation/observation';
import type { LinePart } from '../../trials/analysis/declaration';
import { declarationInText, declarationOf } from '../../trials/analysis/declaration';
import type { Connection } from '../../trials/connections/connection';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { inspectUri } from '../documents/inspect';
import type { StackDocuments } from '../stack-files/documents';
import { openInWorkspace, originInProject } from '../stack-files/projects';
import { chooseStack } from './choose-stack';
import type { StackOrigin } from './files';
import { fileBeside, loadFile, pathOfUri, readerFor } from './files';

const kinds: readonly Connection['kind'][] = ['port', 'route', 'upstream', 'reference'];

/** Takes `{ file, line }` with a URI as text, or `{ connection }` of a running service. */
export async function openPlace(app: App, documents: StackDocuments, argument: unknown): Promise<void> {
  const { file, line, connection } = isRecord(argument) ? argument : {};
  if (typeof file === 'string')
    return openLine(vscode.Uri.parse(file), { line: numberIn(line) ?? 1, start: 0, end: 0 });

  const declared = readConnection(connection);
  if (declared) await openDeclaration(app, documents, declared);
}

export const rangeOfPart = ({ line, start, end }: LinePart) => new vscode.Range(line - 1, start, line - 1, end);

/** Selects a part of a line, in a group other than the active one, so that the page with the link stays visible. */
export async function openLine(file: vscode.Uri, part: LinePart | undefined): Promise<void> {
  const { visibleTextEditors, tabGroups } = vscode.window;
  const shown = visibleTextEditors.find(({ document }) => document.uri.toString() === file.toString());
  const group = shown ?? tabGroups.all.find(({ isActive }) => !isActive);

  const viewColumn = group?.viewColumn ?? vscode.ViewColumn.Beside;
  await vscode.window.showTextDocument(file, { viewColumn, selection: part && rangeOfPart(part) });
}

const numberIn = (value: unknown) => (Number.isInteger(value) && Number(value) > 0 ? Number(value) : undefined);

export function readConnection(value: unknown): Connection | undefined {
  if (!isRecord(value)) return undefined;

  const { service, host } = value;
  const declaredIn = readPlace(value.declaredIn);
  const kind = kinds.find((known) => known === value.kind);
  if (!kind || typeof service !== 'string' || !declaredIn || typeof host !== 'string') return undefined;

  const router = typeof value.router === 'string' ? value.router : undefined;
  return {
    kind,
    service,
    declaredIn,
    host,
    router,
    port: numberIn(value.port),
    targetPort: numberIn(value.targetPort),
  };
}

async function openDeclaration(app: App, documents: StackDocuments, connection: Connection): Promise<void> {
  const service = app.model.objects.services.values().find(({ Spec }) => Spec.Name === connection.service);
  if (!service) throw new Error(t('The service is gone.'));

  const stack = stackOf(service);
  const found = stack && (await inStackFiles(documents, stack, connection).catch(() => undefined));
  if (found) return openLine(found.uri, found);

  const uri = inspectUri({ type: 'service', id: service.ID, name: service.Spec.Name });
  const spec = await vscode.workspace.openTextDocument(uri);
  await openLine(uri, inSpec(connection, spec.getText()));
}

export const filesOfRunningStack = (documents: StackDocuments, stack: string): Promise<StackOrigin | undefined> =>
  chooseStack(documents, { stack, isProgram: true }).catch(() => inWorkspace(stack));

/** Throws if the stack's files are unreadable. */
async function inStackFiles(documents: StackDocuments, stack: string, connection: Connection) {
  const chosen = await filesOfRunningStack(documents, stack);
  if (!chosen) return undefined;

  const { env } = await documents.variables.of(chosen);
  const loaded = await loadFile(chosen, env);
  const declaration = await declarationOf(connection, { stack, loaded, read: readerFor(chosen.file) });
  return declaration && { ...declaration, uri: fileBeside(chosen.file, declaration.file) };
}

/** Finds a stack that wasn't deployed from the editor by its name. */
async function inWorkspace(stack: string): Promise<StackOrigin | undefined> {
  for (const { uri } of vscode.workspace.workspaceFolders ?? []) {
    const { stacks } = await openInWorkspace(uri, { folders: [pathOfUri(uri)] });
    const found = stacks.find(({ name }) => name === stack);
    if (found) return originInProject(found.project, fileBeside(uri, found.files[0]), stack);
  }
  return undefined;
}

function inSpec(connection: Connection, json: string): LinePart | undefined {
  const { kind, declaredIn, targetPort } = connection;
  const name = placeName(declaredIn);
  const marks = kind === 'port' ? [`"TargetPort": ${targetPort},`] : [`"${name}=`, `"${name}"`];

  const isMarked = (line: string) => marks.some((mark) => line.includes(mark));
  return declarationInText(connection, json, isMarked) ?? declarationInText(connection, json);
}
