import type { LabHttpRequest, LabHttpResponse } from '../../../api';
import { troubleCauses } from '../../../views/dns/model/causes';
import { traceText } from '../../../views/dns/model/trace-text';
import { formatDateTime } from '../../../views/model/age';
import { outcomeText } from '../../../views/model/http-outcome';
import { t } from '../../../views/model/l10n';
import { escapeMarkdown, markdownCode } from '../../../views/model/markdown';

const maxBodyLength = 4_000;

/** Renders an HTTP request through the cluster as Markdown: its hops, the DNS lookup and the response. */
export function httpPage(request: LabHttpRequest, from: string, response: LabHttpResponse, now: string): string {
  return [
    `# ${escapeMarkdown(t('HTTP request to {0}', request.url))}`,
    escapeMarkdown(from === '' ? t('from outside the swarm') : t('from {0}', from)),
    `**${response.outcome === 'answer' ? '✓' : '✗'} ${escapeMarkdown(outcomeText(response))}**`,
    ...troubleCauses(response.troubles).map(
      ({ text, advice = '' }) => `> **${escapeMarkdown(text)}**\n>\n> ${escapeMarkdown(advice)}`,
    ),
    `## ${t('Path of the request')}\n\n${numbered(response.hops.map(escapeMarkdown))}`,
    response.dns?.length &&
      `## ${t('DNS lookup')}\n\n${numbered(
        traceText(response.dns, t).map(({ title, detail }) => `**${escapeMarkdown(title)}** ${escapeMarkdown(detail)}`),
      )}`,
    answerText(response),
    `*${escapeMarkdown(t('This page shows the state at {0} (simulated time).', formatDateTime(now)))}*`,
  ]
    .filter((part) => part)
    .join('\n\n')
    .concat('\n');
}

function answerText({ outcome, headers, body = '', raw }: LabHttpResponse): string {
  if (outcome !== 'answer' || raw !== undefined) return '';
  const heads = Object.entries(headers ?? {}).map(([name, value]) => `- ${markdownCode(`${name}: ${value}`)}`);
  // Indenting by four spaces makes a code block, whatever the text contains.
  const text = body
    .slice(0, maxBodyLength)
    .split(/\r?\n/)
    .map((line) => `    ${line}`)
    .join('\n');
  return `## ${t('Answer')}\n\n${heads.join('\n')}\n\n${text}`;
}

const numbered = (lines: readonly string[]): string => lines.map((line, index) => `${index + 1}. ${line}`).join('\n');
