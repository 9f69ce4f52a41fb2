import type { LabHttpResponse } from '../../../api';
import { outcomeText } from '../../model/http-outcome';
import { t } from '../../model/l10n';
import { termHovers } from '../../model/terms';
import type { Cause, Explanation, Question } from '../protocol';
import { troubleCauses } from './causes';
import type { QueryContext } from './explanation';
import { findMapCause } from './map-cause';
import { formatQueryInput } from './query-input';

/**
 * Adds the result of connecting to the query's port or URL to a DNS answer. `response` is absent if no request can be
 * sent.
 */
export function withPort(
  finding: Explanation,
  question: Question,
  response: LabHttpResponse | undefined,
  { asker, directory }: QueryContext,
): Explanation {
  const { name, port, path } = question;
  const typed = formatQueryInput({ host: name, port, path });
  const isAnswered = response?.outcome === 'answer' && (path === undefined || (response.status ?? 0) < 400);
  const text = !response
    ? t('Only the name was looked up. No connection to {0} was tested.', typed)
    : isAnswered && path === undefined
      ? t('{0} accepts connections.', typed)
      : t('Request to {0}: {1}.', typed, outcomeText(response));
  const causes: Cause[] = [{ text, isNote: isAnswered || !response }, ...troubleCauses(response?.troubles)];

  const onMap = findMapCause(question, asker, directory);
  if (onMap && !causes.some((cause) => cause.text === onMap.text)) causes.unshift(onMap);

  const address = finding.targets[0]?.address ?? '';
  const ports = directory.owners([address], asker.networks).get(address)?.service.Endpoint.Ports ?? [];
  const inner = ports.find(({ PublishedPort }) => PublishedPort === port)?.TargetPort;
  if (inner && response?.outcome !== 'answer' && !ports.some(({ TargetPort }) => TargetPort === port)) {
    causes.push({
      text: t('{0} is the port that the nodes publish. Other services use the container’s port, {1}.', port!, inner),
      hover: termHovers.routingMesh(),
      fixes: [
        {
          kind: 'ask',
          label: t('Look Up {0}', formatQueryInput({ host: name, port: inner, path })),
          change: { port: inner },
        },
      ],
    });
  }
  const added = causes.filter((cause) => !finding.causes.some((known) => known.text === cause.text));
  return {
    ...finding,
    isRefused: response?.outcome === 'refused',
    causes: [...finding.causes, ...added],
    isGood: finding.isGood && added.every(({ isNote }) => isNote),
  };
}
