import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { logOf, within } from '../../diagnosis/requests';
import type { Message } from '../../formats/message';
import { inWords } from '../../formats/message';
import type { ClusterModel } from './cluster-model';
import { t } from './l10n';
import { code, escapeMarkdown } from './markdown';

/** The limits for the log in a hover: lines, line width, and timeout in milliseconds. */
const most = { lines: 5, width: 200, wait: 2_000 };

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
  const words = (message: Message) => escapeMarkdown(inWords(message, t));
  const task = model.objects.tasks.get(finding.task ?? '');
  const log =
    task &&
    (await within(most.wait, (signal) => logOf(client, task, most.lines, signal)).then(logBlock, (error: unknown) =>
      escapeMarkdown(t('The log can’t be read: {0}', messageOf(error))),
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
      .slice(0, most.width);
  return [`**${t('Last lines of the log')}**`, ...lines.map((line) => code(plain(line)))].join('  \n');
}
