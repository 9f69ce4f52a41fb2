import * as vscode from 'vscode';
import type { ClusterView } from '../../stack/checks';
import type { Report } from '../../trials/doctor/report';
import { setting } from '../cluster/settings';
import { openInWorkspace, projectDiskOf } from '../stack-files/projects';
import { pathOfUri } from '../stacks/files';
import { trials } from '../thread/trials';

/** Leaves out the findings that the workspace's projects silence. */
export async function silenceInWorkspace(report: Report, cluster: ClusterView, signal: AbortSignal): Promise<Report> {
  const uris = vscode.workspace.workspaceFolders?.map(({ uri }) => uri) ?? [];
  const [near] = uris;
  if (!near || !vscode.workspace.isTrusted) return report;

  const files = { disk: projectDiskOf(near, signal), folder: pathOfUri(near), variablesOf: async () => ({}) };
  const ignore = [...setting('stackFiles.ignore', near)];
  try {
    const opened = await openInWorkspace(near, { folders: uris.map(pathOfUri) }, signal);
    return await trials.run('silenceReport', report, opened, { files, cluster, ignore });
  } catch {
    // The editor underlines a project file's mistake in that file.
    return report;
  }
}
