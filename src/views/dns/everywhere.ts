// Asks for one name from each service on each of its nodes.
import { EngineApiError } from '../../client/transport';
import type { RealAnswer } from '../../diagnosis/probe/dns-tools';
import { shownText } from '../../formats/credentials';
import { shortList } from '../../observation/swarm-problem';
import { formatDateTime } from '../model/age';
import { t } from '../model/l10n';
import { byName } from '../model/rows/rows';
import type { DnsEnvironment } from './environment';
import type { PlacedAnswer } from './model/answer-table';
import { foldAnswers } from './model/answer-table';
import type { ExpectedAnswer } from './model/difference';
import type { Directory } from './model/directory';
import { dnsOutcome } from './model/distribution';
import type { QueryContext } from './model/explanation';
import { explainDnsReply } from './model/explanation';
import { mergeCauses } from './model/merge-causes';
import { shortName } from './model/names';
import { resultText } from './model/result';
import type { AnswerTable, Asker, Cause, Question } from './protocol';
import type { AskOptions } from './queries';
import { lookupToReply, queryContextOf, requestOf, yieldToEventLoop } from './queries';
import { askRealSwarm, compareWithExpected } from './real';

/**
 * On a simulation, its lookups change no state, so the table can follow the swarm without filling the journal. A real
 * swarm is asked only with an `environment` that may write, and gets the expected answers otherwise.
 */
export async function askEverywhere(
  question: Question,
  options: AskOptions,
  { real, readOnly }: Partial<Pick<DnsEnvironment, 'real' | 'readOnly'>> = {},
): Promise<AnswerTable> {
  const { resolver, directory, signal } = options;
  const places = listPlaces(directory);
  const lookUp = ({ id }: Asker) => resolver.lookUp(requestOf(id, question), true).catch(ignoreEndedContainer);
  // A real swarm's copy answers all queries that arrive together.
  const fromCopy = resolver.real ? await Promise.all(places.map(({ asker }) => lookUp(asker))) : undefined;
  const askers = places.map(({ asker }) => asker);
  const fromSwarm =
    real && !readOnly && askers.length > 0 ? await askRealSwarm(real, question, askers, options) : undefined;

  const answers: PlacedAnswer[] = [];
  const failures: { readonly place: string; readonly error: Error }[] = [];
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

    const got = fromSwarm?.[index];
    const { node } = asker;
    if (got instanceof Error) failures.push({ place: t('{0} on {1}', client, node), error: got });
    else if (got) answers.push({ client, node, ...(await markRealAnswer(question, { reply, finding }, got, context)) });
    else answers.push({ client, node, finding, result: resultText({ question, finding, outcome: dnsOutcome(reply) }) });
    options.progress?.(index + 1, places.length);
    await yieldToEventLoop();
  }

  const rows = foldAnswers(answers);
  const asked = new Set((fromSwarm ? places : answers).map(({ client }) => client));
  const clients = [...directory.services.map(({ Spec }) => Spec.Name), ...places.map(({ client }) => client)];
  return {
    question,
    at: formatDateTime((await resolver.clock()).now).slice(11),
    answeredAt: Date.now(),
    rows: rows.map((row) => ({ ...row, finding: { ...row.finding, causes: mergeCauses(row.finding.causes) } })),
    causes: [...mergeCauses(rows.flatMap(({ finding }) => finding.causes)), ...describeFailures(failures)],
    isReal: fromSwarm !== undefined,
    unasked: [...new Set(clients)].filter((client) => !asked.has(client)).sort(byName),
  };
}

/** An answer that is as expected has the expected cause, such as a network that the services don't share. */
async function markRealAnswer(question: Question, expected: ExpectedAnswer, got: RealAnswer, view: QueryContext) {
  const { finding, verdict, result } = await compareWithExpected(question, expected, got, view);
  const isUnexpected = !verdict.isNote;
  const known = got.answers.length === 0 ? expected.finding.causes.filter(({ isNote }) => !isNote) : [];
  return { result, isUnexpected, finding: { ...finding, causes: isUnexpected ? [verdict] : known } };
}

const describeFailures = (failures: readonly { readonly place: string; readonly error: Error }[]): Cause[] =>
  [...Map.groupBy(failures, ({ error }) => error.message)].map(([message, same]) => ({
    text: t('The lookup didn’t run in {0}: {1}', shortList(same.map(({ place }) => place)), shownText(message)),
  }));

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
