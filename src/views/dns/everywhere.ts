// Asks for one name from each service on each of its nodes.
import { EngineApiError } from '../../client/transport';
import { formatDateTime } from '../model/age';
import { byName } from '../model/rows/rows';
import type { PlacedAnswer } from './model/answer-table';
import { foldAnswers } from './model/answer-table';
import type { Directory } from './model/directory';
import { dnsOutcome } from './model/distribution';
import { explainDnsReply } from './model/explanation';
import { mergeCauses } from './model/merge-causes';
import { shortName } from './model/names';
import { resultText } from './model/result';
import type { AnswerTable, Asker, Question } from './protocol';
import type { AskOptions } from './queries';
import { lookupToReply, queryContextOf, requestOf, yieldToEventLoop } from './queries';

/** Its lookups change no state, so the table can follow the swarm without filling the journal. */
export async function askEverywhere(question: Question, options: AskOptions): Promise<AnswerTable> {
  const { resolver, directory, signal } = options;
  const places = listPlaces(directory);
  const lookUp = ({ id }: Asker) => resolver.lookUp(requestOf(id, question), true).catch(ignoreEndedContainer);
  // A real swarm's copy answers all queries that arrive together.
  const fromCopy = resolver.real ? await Promise.all(places.map(({ asker }) => lookUp(asker))) : undefined;

  const answers: PlacedAnswer[] = [];
  for (const [index, { client, asker }] of places.entries()) {
    if (signal?.aborted) break;
    const found = fromCopy ? fromCopy[index] : await lookUp(asker);
    if (!found) continue;

    const reply = lookupToReply(found);
    const context = queryContextOf(asker, options);
    const finding = await explainDnsReply(question, { reply, troubles: found.troubles }, context).catch(
      ignoreEndedContainer,
    );
    if (!finding) continue;

    answers.push({
      client,
      node: asker.node,
      finding,
      result: resultText({ question, finding, outcome: dnsOutcome(reply) }),
    });
    options.progress?.(index + 1, places.length);
    await yieldToEventLoop();
  }

  const rows = foldAnswers(answers);
  const asked = new Set(answers.map(({ client }) => client));
  const clients = [...directory.services.map(({ Spec }) => Spec.Name), ...places.map(({ client }) => client)];
  return {
    question,
    at: formatDateTime((await resolver.clock()).now).slice(11),
    answeredAt: Date.now(),
    rows: rows.map((row) => ({ ...row, finding: { ...row.finding, causes: mergeCauses(row.finding.causes) } })),
    causes: mergeCauses(rows.flatMap(({ finding }) => finding.causes)),
    unasked: [...new Set(clients)].filter((client) => !asked.has(client)).sort(byName),
  };
}

/** Picks one task of each service on each node, and every container without a service. */
function listPlaces(directory: Directory): { readonly client: string; readonly asker: Asker }[] {
  const places = new Map<string, { client: string; asker: Asker }>();
  for (const asker of directory.askers.toSorted((a, b) => byName(a.name, b.name))) {
    const client = directory.serviceOf(asker)?.Spec.Name ?? shortName(asker.name);
    const key = `${client} ${asker.node}`;
    if (!places.has(key)) places.set(key, { client, asker });
  }
  return [...places.values()];
}

function ignoreEndedContainer(error: unknown): undefined {
  if (error instanceof EngineApiError && error.status === 404) return undefined;
  throw error;
}
