import * as vscode from 'vscode';
import type { ClusterView } from '../../stack/checks';
import type { Examination } from '../../trials/doctor/report';
import type { LiveTrial } from '../../views/connections/live-trial';
import { setting } from '../cluster/settings';
import { openInWorkspace, projectDiskOf } from '../stack-files/projects';
import { pathOfUri } from '../stacks/files';
import { trials } from '../thread/trials';

/** Returns undefined if nothing can silence a problem. The editor underlines a project file's errors in that file. */
export async function openWorkspace(signal: AbortSignal, name?: string) {
  const uris = vscode.workspace.workspaceFolders?.map(({ uri }) => uri) ?? [];
  const [near] = uris;
  if (!near || !vscode.workspace.isTrusted) return undefined;

  const files = { disk: projectDiskOf(near, signal), folder: pathOfUri(near), variablesOf: async () => ({}) };
  const opened = await openInWorkspace(near, { folders: uris.map(pathOfUri), name }, signal).catch(() => undefined);
  return opened && { opened, request: { files, ignore: [...setting('stackFiles.ignore', near)] } };
}

/** Marks the problems that the workspace's projects silence. */
export async function silenceInWorkspace(
  report: Examination,
  cluster: ClusterView,
  signal: AbortSignal,
): Promise<Examination> {
  const workspace = await openWorkspace(signal);
  if (!workspace) return report;

  return trials.run('silenceReport', report, workspace.opened, { ...workspace.request, cluster }).catch(() => report);
}

/** Lets the same silences hold for the map, the rows and the DNS panel. Only a failure makes it read the workspace. */
export function silenceLiveTrial(trial: LiveTrial): LiveTrial {
  let opening: ReturnType<typeof openWorkspace> | undefined;

  const takePart: LiveTrial['takePart'] = async (tried) => {
    if (!tried.some(({ result }) => result === 'fails')) return trial.takePart(tried);

    opening ??= openWorkspace(trial.signal);
    const workspace = await opening;
    const judging = workspace && trials.run('silenceConnections', tried, workspace.opened, workspace.request);
    return trial.takePart((await judging?.catch(() => undefined)) ?? tried);
  };
  return { ...trial, takePart };
}
