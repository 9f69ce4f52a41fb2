// The editor's form of `swarmscope images`.

import * as vscode from 'vscode';
import { readRegistries } from '../../client/node/registry/read-registries';
import { platformsOfNodes } from '../../client/registry/platforms';
import type { RegistryQuestion } from '../../client/registry/records';
import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import { folderOf } from '../../stack/compose/paths';
import type { WritableDisk } from '../../trials/analysis/recording/images-file';
import type { Recording } from '../../trials/analysis/recording/record-images';
import { recordingLines, recordingSummary } from '../../trials/analysis/recording/text';
import { t } from '../../views/model/l10n';
import { sourcesOf } from '../analysis/inputs';
import { openAroundFile } from '../analysis/open';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { projectDiskOf } from '../stack-files/projects';
import type { StackCall } from '../stacks/call';
import { fileBeside, pathOfUri } from '../stacks/files';
import { trials } from '../thread/trials';
import { notify, notifyProgress } from '../ui/notify';

/** Records the images of a stack file's project. Returns the images file, and each image's result. */
export async function readImages(app: App, documents: StackDocuments, file: vscode.Uri, call: StackCall) {
  if (!vscode.workspace.isTrusted)
    throw new Error(t('Trust this workspace first, because its stack files decide which registries are contacted.'));

  const sources = await sourcesOf(documents, await openAroundFile(documents, file, call.stack));
  const project = sources[0]?.project;
  const workspace = vscode.workspace.getWorkspaceFolder(file);
  const folder = workspace ? pathOfUri(workspace.uri) : folderOf(pathOfUri(file));

  const recording = await trials.run('recordImages', {
    sources,
    project: project && { root: project.root, file: project.file, images: project.images },
    folder,
    platforms: app.real === undefined ? undefined : platformsOfNodes(app.model.objects.nodes.values()),
    cluster: project?.cluster,
    readsDotEnv: false,
    disk: writableDiskOf(file),
    ask: askWithProgress,
  });

  for (const line of recordingLines(recording)) app.log.info(textOf(line));
  if (!call.isProgram) void showResult(app, recording, fileBeside(file, recording.file.path), folder);
  return { file: recording.file.path, images: recording.outcomes.map(({ image, result }) => ({ image, result })) };
}

const textOf = (message: Message): string => oneLine(formatMessage(message, t));

/** The requests leave from the extension host, where the editor adds its proxy and the system's certificates. */
function askWithProgress(question: RegistryQuestion) {
  const title = t('Reading images from their registries');
  return notifyProgress({ title, cancellable: true }, (progress, signal) =>
    readRegistries(question, {
      env: process.env,
      signal,
      onProgress: (_, total, image) => progress.report({ message: image, increment: 100 / total }),
      onWait: (host, seconds) => progress.report({ message: t('{0} is busy. Waiting for {1}s…', host, seconds) }),
    }),
  );
}

function writableDiskOf(file: vscode.Uri): WritableDisk {
  return {
    ...projectDiskOf(file),
    async write(path, bytes) {
      const uri = fileBeside(file, path);
      const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
      if (open?.isDirty) throw new Error(t('it has unsaved changes. Save it, and try again.'));
      await vscode.workspace.fs.writeFile(uri, bytes);
    },
  };
}

async function showResult({ log }: App, recording: Recording, imagesFile: vscode.Uri, folder: string): Promise<void> {
  const unread = recording.outcomes.filter(({ result }) => result === 'unread');
  const firstFailure = recordingLines({ ...recording, outcomes: unread.slice(0, 1), limits: [] });
  const text = [...recordingSummary(recording, folder), ...firstFailure].map(textOf).join(' ');

  const open = t('Open File');
  const showLog = t('Show Log');
  const buttons = recording.isWritten ? [open, showLog] : [showLog];
  const chosen = await notify(unread.length > 0 ? 'warning' : 'information', text, ...buttons);
  if (chosen === showLog) log.show();
  else if (chosen === open) await vscode.window.showTextDocument(imagesFile);
}
