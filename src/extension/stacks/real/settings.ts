// Asks the project file how to deploy to the connected swarm, with the same function as `swarmscope deploy`.
import * as vscode from 'vscode';
import type { Arguments } from '../../../deploy/request';
import { readRequest } from '../../../deploy/request';
import { folderOf } from '../../../stack/compose/paths';
import type { Project, ProjectStack, SwarmSettings } from '../../../stack/project/types';
import { haveSameFiles } from '../../../stack/project/types';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { declaredStacks, projectDiskOf, workspaceProjects } from '../../stack-files/projects';
import type { ChosenStack } from '../choose-stack';
import { baseName, pathOfUri } from '../files';

/** The connection's Docker context, true for an address, or undefined for the simulation. */
export type Connection = Arguments['context'];

/** The name of a Docker context has neither of these. */
const addressSign = /[:/]/;

export const connectionOf = ({ real, realLabel = real }: App): Connection =>
  realLabel !== undefined && addressSign.test(realLabel) ? true : realLabel;

/** `near` is a file in the project. Without `exactFiles`, the project file has to list the stack. */
function requestStack(context: Connection, name: string, near: vscode.Uri, exactFiles: readonly string[] = []) {
  const folders = [folderOf(pathOfUri(near))];
  return readRequest({ context, name, exactFiles, files: [], folders }, projectDiskOf(near));
}

/** Returns the stacks that a file stands for. Those that run on the connected swarm come before all others. */
export async function listStacksOfFile(project: Project | undefined, file: vscode.Uri, connection: Connection) {
  const declared = declaredStacks(project, file);
  if (!project || typeof connection !== 'string') return declared;

  const stacks: ProjectStack[] = [];
  for (const stack of project.stacks.filter(({ files }) => files.includes(pathOfUri(file)))) {
    const request = await requestStack(connection, stack.name, file).catch(() => undefined);
    if (request?.stacks.some((stated) => haveSameFiles(stated, stack))) stacks.push(stack);
  }
  return stacks.length > 0 ? declaredStacks({ ...project, stacks }, file) : declared;
}

/** Throws if the project has the stack only for another swarm, or has no swarm with this context. */
export async function readSettings(
  app: App,
  { file, files, stack, project, declared }: ChosenStack,
): Promise<SwarmSettings> {
  const connection = connectionOf(app);
  if (connection === undefined || project?.file === undefined) return {};

  const paths = files.map(pathOfUri);
  const isListed = declared?.name === stack;
  // An address needn't say which swarm it leads to. The editor then asks what the file would have stated.
  if (connection === true) return requestStack(true, stack, file, paths).then(trustedSettings, () => ({}));

  const request = await requestStack(connection, stack, file, isListed ? [] : paths);
  if (isListed && !request.stacks.some((stated) => haveSameFiles(stated, declared)))
    throw new Error(t('In swarmscope.yml, {0} belongs to another swarm than {1}.', baseName(file), connection));
  return trustedSettings(request);
}

/** A rollback needs no files, so it takes the settings of the one project that lists the stack, if there is one. */
export async function readSettingsByName(app: App, stack: string): Promise<SwarmSettings> {
  const hasStack = ({ stacks }: Project) => stacks.some(({ name }) => name === stack);
  const [only, another] = (await workspaceProjects()).filter(({ project }) => hasStack(project));
  if (!only || another) return {};

  return requestStack(connectionOf(app), stack, only.uri).then(trustedSettings, () => ({}));
}

/** A workspace that the user doesn't trust can't make the editor send a request or a login. */
function trustedSettings({ settings }: { readonly settings: SwarmSettings }): SwarmSettings {
  const { url: _, 'with-registry-auth': __, ...harmless } = settings;
  return vscode.workspace.isTrusted ? settings : harmless;
}

/** Returns a line for each setting that acts after the user's confirmation. */
export function describeSettings({ url = [], 'failure-action': failureAction }: SwarmSettings): string[] {
  const sites = [...new Set(url.map((address) => new URL(address).host))].join(', ');
  return [
    ...(sites ? [t('Checks {0}', sites)] : []),
    ...(failureAction === 'rollback' ? [t('Rolls back after a failure')] : []),
  ];
}
