import { formatMessage } from '../../formats/message';
import { shortName, stackLabel } from '../../stack/convert/namespace';
import type { ClusterModel } from './cluster-model';
import { t } from './l10n';
import { nodeName } from './rows/task-rows';

export { type LogLine, logLines } from '../../client/log-lines';

const timePattern = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?)\d*Z ?/;
const detailsPattern = /^\S*com\.docker\.swarm\.task\.id=([^,\s]*)\S* ?/;

/** Splits off the time and the details that the engine puts before a line. The time is in UTC, to the millisecond. */
export function splitLine(line: string): { readonly time?: string; readonly taskID?: string; readonly text: string } {
  const [stamp = '', time] = timePattern.exec(line) ?? [];
  const rest = line.slice(stamp.length);
  const [details = '', taskID] = detailsPattern.exec(rest) ?? [];
  return { ...(time && { time: `${time}Z` }), ...(taskID && { taskID }), text: rest.slice(details.length) };
}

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
