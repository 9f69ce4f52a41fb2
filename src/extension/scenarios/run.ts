import * as vscode from 'vscode';
import { formatDuration } from '../../formats/duration';
import { formatMessage } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { ParsedScenario } from '../../trials/exercises/scenario/read-scenario';
import { readScenario } from '../../trials/exercises/scenario/read-scenario';
import { isUndecided } from '../../trials/exercises/scenario/report';
import type { TestResult } from '../../trials/exercises/scenario/run-scenario';
import { t } from '../../views/model/l10n';
import { trials } from '../thread/trials';

/** Runs the chosen tests in sequence, each on its own swarm. The active cluster isn't touched. */
export async function runScenarios(
  controller: vscode.TestController,
  resolve: (file: vscode.TestItem) => Promise<void>,
  request: vscode.TestRunRequest,
  token: vscode.CancellationToken,
  log: vscode.LogOutputChannel,
): Promise<void> {
  const run = controller.createTestRun(request);
  const stop = new AbortController();
  const cancelled = token.onCancellationRequested(() => stop.abort());
  const excluded = new Set(request.exclude);
  try {
    for (const item of request.include ?? items(controller.items)) {
      const file = item.parent ?? item;
      if (!item.parent) await resolve(item);
      const chosen = (item.parent ? [item] : items(item.children)).filter((test) => !excluded.has(test));
      for (const test of chosen) run.enqueued(test);
      const document = await vscode.workspace.openTextDocument(file.uri!);
      const scenario = readScenario(document.getText());
      for (const test of chosen) {
        if (token.isCancellationRequested) run.skipped(test);
        else await runOne(run, test, document, scenario, stop.signal);
      }
    }
  } catch (error) {
    log.error(error as Error);
    run.appendOutput(`${String(error)}\r\n`);
  } finally {
    cancelled.dispose();
    run.end();
  }
}

const items = (collection: vscode.TestItemCollection) => [...collection].map(([, item]) => item);

async function runOne(
  run: vscode.TestRun,
  item: vscode.TestItem,
  document: vscode.TextDocument,
  { cluster, tests, problems }: ParsedScenario,
  signal: AbortSignal,
): Promise<void> {
  const test = tests.find(({ name }) => name === item.id);
  const at = (offset: number) => new vscode.Location(document.uri, document.positionAt(offset));
  if (!test || problems.length > 0) {
    const message = new vscode.TestMessage(
      problems[0]?.message ?? t('The scenario file no longer contains this test.'),
    );
    if (problems[0]) message.location = at(problems[0].place.start);
    run.errored(item, message);
    return;
  }
  run.started(item);
  const began = performance.now();
  const result = await trials.run('runTest', cluster, test, {
    host: nodeTimers,
    files: filesBeside(document.uri),
    signal,
  });
  if (signal.aborted) {
    run.skipped(item);
    return;
  }
  const questions = result.notChecked?.map((question) => formatMessage(question, t)) ?? [];
  for (const line of [resultText(result), ...questions]) run.appendOutput(`${line}\r\n`, undefined, item);
  const took = performance.now() - began;
  if (isUndecided(result)) {
    run.errored(item, new vscode.TestMessage(t('Not checked: {0}', questions.join(' '))), took);
    return;
  }
  if (!result.failure) {
    run.passed(item, took);
    return;
  }
  const message = new vscode.TestMessage(result.failure.message);
  message.location = at(result.failure.place.start);
  run.failed(item, message, took);
}

function resultText(result: TestResult): string {
  const { name, took, failure } = result;
  const time = (milliseconds: number) => formatDuration(Math.round(milliseconds / 100) * 1e8);
  if (isUndecided(result)) return t('{0}: not checked, because it passes only with a stand-in', name);
  if (!failure) return t('{0}: passed after {1} (simulated time)', name, time(took));
  return t('{0}: failed at {1} (simulated time): {2}', name, time(failure.at), failure.message);
}

/** Reads a scenario's files through VS Code, so that scenarios also run in virtual folders. */
function filesBeside(uri: vscode.Uri) {
  const read = async (path: string): Promise<Uint8Array> => {
    try {
      return await vscode.workspace.fs.readFile(uri.with({ path }));
    } catch (error) {
      const isMissing = error instanceof vscode.FileSystemError && error.code === 'FileNotFound';
      throw isMissing ? Object.assign(new Error(error.message), { code: 'ENOENT' }) : error;
    }
  };
  const env = Object.fromEntries(Object.entries(process.env).map(([key, value]) => [key, value ?? '']));
  return {
    folder: uri.path.replace(/\/[^/]*$/, ''),
    env,
    read,
  };
}
