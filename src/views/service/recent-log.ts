import type { Task } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { LogReader } from '../../observation/logs';
import type { ClusterModel } from '../model/cluster-model';
import { t } from '../model/l10n';
import { formatLogLine, whyNoLog } from '../model/logs';

export interface RecentLog {
  readonly lines: readonly string[];
  /** Says why lines are missing. */
  readonly note?: string;
}

/** `width` is in characters, and `wait` in milliseconds. */
const limits = { tasks: 3, lines: 10, width: 300, wait: 4_000 };

/**
 * Reads the last lines of a service's newest tasks, without credentials. It asks for each task, because the whole
 * service's log would hang while a node doesn't answer.
 */
export async function readRecentLog(model: ClusterModel, client: EngineClient, service: string): Promise<RecentLog> {
  const hasLog = ({ Status, NodeID = '' }: Task) =>
    Status.ContainerStatus?.ContainerID && model.objects.nodes.get(NodeID)?.Status.State === 'ready';
  const newest = model.objects
    .tasksOfService(service)
    .filter(hasLog)
    .sort((a, b) => (a.CreatedAt < b.CreatedAt ? 1 : -1))
    .slice(0, limits.tasks);

  const reader = new LogReader(client);
  const logs = await Promise.allSettled(newest.map((task) => readTaskLog(reader, task)));
  const lines = logs
    .flatMap((log) => (log.status === 'fulfilled' ? log.value : []))
    .sort((a, b) => (a.time ?? '').localeCompare(b.time ?? ''))
    .slice(-limits.lines)
    .map((line) => formatLogLine(model, line));
  if (lines.length > 0) return { lines };

  const failure = logs.find((log) => log.status === 'rejected');
  return {
    lines,
    note: failure ? t('The log can’t be read: {0}', messageOf(failure.reason)) : whyNoLog(model, 'service', service),
  };
}

async function readTaskLog(reader: LogReader, task: Task) {
  const lines = await reader.readCleanLines(task, { lines: limits.lines, timeout: limits.wait });
  return lines.map(({ time, text }) => ({
    time: time === undefined ? undefined : new Date(time).toISOString(),
    taskID: task.ID,
    text: text.slice(0, limits.width),
  }));
}
