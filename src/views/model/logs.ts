import type { splitLine } from '../../client/log-lines';
import { formatMessage } from '../../formats/message';
import { shortName, stackLabel } from '../../stack/convert/namespace';
import type { ClusterModel } from './cluster-model';
import { t } from './l10n';
import { nodeName } from './rows/task-rows';

export { type LogLine, logLines, splitLine } from '../../client/log-lines';

/** Formats a line as `13:52:10 app.1 | text`. A global service's task is named after its node. */
export function formatLogLine(model: ClusterModel, { time, taskID, text }: ReturnType<typeof splitLine>): string {
  const start = [time?.slice(11, 19), taskID && nameTask(model, taskID)].filter(Boolean).join(' ');
  return start ? `${start} | ${text}` : text;
}

function nameTask(model: ClusterModel, id: string): string {
  const task = model.objects.tasks.get(id);
  const spec = model.objects.services.get(task?.ServiceID ?? '')?.Spec;
  if (!task || !spec) return id.slice(0, 12);

  return `${shortName(spec.Labels?.[stackLabel] ?? '', spec.Name)}.${task.Slot || nodeName(model, task.NodeID)}`;
}

/** Explains why a log has no lines. */
export function whyNoLog(model: ClusterModel, type: 'service' | 'task', id: string): string {
  const { objects } = model;
  const tasks = type === 'service' ? objects.tasksOfService(id) : [objects.tasks.get(id) ?? []].flat();
  if (tasks.length === 0) return t('There is no log, because the service has no task.');
  const started = tasks.filter(({ Status }) => Status.ContainerStatus?.ContainerID && Status.State !== 'rejected');
  if (started.length === 0) {
    const finding = type === 'service' ? model.health.of(id) : undefined;
    const cause = finding ? formatMessage(finding.message, t) : tasks.find(({ Status }) => Status.Err)?.Status.Err;
    return `${t('There is no log, because no container has started.')} ${cause ?? ''}`.trim();
  }
  const lost = started.filter(({ NodeID = '' }) => objects.nodes.get(NodeID)?.Status.State !== 'ready');
  if (lost.length > 0) {
    const nodes = [...new Set(lost.map(({ NodeID }) => nodeName(model, NodeID)))].join(', ');
    return t(
      'No log lines have arrived. Logs are stored on each task’s node, and these nodes don’t answer: {0}.',
      nodes,
    );
  }
  return t('No log lines have arrived yet. The log has only the lines that the process writes to stdout and stderr.');
}
