import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { logOf, withTimeout } from '../../diagnosis/requests';
import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import type { ClusterModel } from './cluster-model';
import { t } from './l10n';
import { code, escapeMarkdown } from './markdown';

/** The limits for the log in a hover: lines, line width, and timeout in milliseconds. */
const limits = { lines: 5, width: 200, wait: 2_000 };

/**
 * Renders the start of a sick service's hover as Markdown: the cause, the next step with buttons, and the log's last
 * lines.
 */
export async function sicknessText(
  model: ClusterModel,
  client: EngineClient,
  service: string,
  buttons = '',
): Promise<string> {
  const finding = model.health.of(service);
  if (!finding) return '';
  const words = (message: Message) => escapeMarkdown(formatMessage(message, t));
  const task = model.connection.outage ? undefined : model.objects.tasks.get(finding.task ?? '');
  const log =
    task &&
    (await withTimeout(limits.wait, (signal) => logOf(client, task, limits.lines, signal)).then(
      logBlock,
      (error: unknown) => escapeMarkdown(t('The log can’t be read: {0}', messageOf(error))),
    ));
  const { message, evidence, fix, command } = finding;
  const next = `**${t('Next step')}**  \n${words(fix)}${command ? `  \n${code(command)}` : ''}`;
  return [`**${words(message)}**`, evidence.map(words).join('  \n'), next, buttons, log, '---\n\n']
    .filter(Boolean)
    .join('\n\n');
}

function logBlock(lines: readonly string[]): string {
  if (lines.length === 0) return t('The log is empty.');
  const plain = (line: string) =>
    line
      .replace(/\p{Cc}\[[\d;]*m/gu, '')
      .replace(/\p{Cc}/gu, ' ')
      .slice(0, limits.width);
  return [`**${t('Last lines of the log')}**`, ...lines.map((line) => code(plain(line)))].join('  \n');
}
