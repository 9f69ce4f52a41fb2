import type { DnsRcode, LabDnsResponse } from '../../api';
import { EngineApiError } from '../../client/transport';
import type { DnsQuestion, LookupOptions } from '../../diagnosis/probe/ask';
import type { RealAnswer } from '../../diagnosis/probe/dns-tools';
import { isRunning } from '../../observation/observation';
import type { ClusterModel } from '../model/cluster-model';
import { t } from '../model/l10n';
import { containerName, nodeName } from '../model/rows/task-rows';
import type { ExpectedAnswer } from './model/difference';
import { judgeRealAnswer } from './model/difference';
import { questionName } from './model/dig';
import { dnsOutcome } from './model/distribution';
import type { QueryContext } from './model/explanation';
import { explainDnsReply } from './model/explanation';
import { resultText } from './model/result';
import type { Answer, Asker, Question } from './protocol';
import type { AskOptions, Resolver } from './queries';
import { lookupToReply } from './queries';

/** The DNS panel's access to a real swarm. */
export interface RealSwarm {
  readonly name: string;
  /**
   * Predicts DNS answers on a fresh simulated copy, without writing to the real swarm. A query from a task that isn't
   * running gets undefined.
   */
  expect(questions: readonly DnsQuestion[], signal?: AbortSignal): Promise<(LabDnsResponse | undefined)[]>;
  /** Runs queries on the real swarm. One that fails gets its error. Returns undefined if the user declines. */
  ask(
    questions: readonly DnsQuestion[],
    options: Pick<LookupOptions, 'signal' | 'progress'>,
  ): Promise<(RealAnswer | Error)[] | undefined>;
}

/**
 * Returns a resolver that answers for a real swarm's tasks from a simulated copy. Queries made in the same tick share
 * one copy.
 */
export function expectedResolver(real: RealSwarm, model: ClusterModel, signal?: AbortSignal): Resolver {
  let batch: { readonly questions: DnsQuestion[]; readonly answers: ReturnType<RealSwarm['expect']> } | undefined;
  const resolve: Resolver['resolve'] = async ({ from, name, type }) => {
    const questions = batch?.questions ?? [];
    batch ??= {
      questions,
      answers: Promise.resolve().then(() => {
        batch = undefined;
        return real.expect(questions, signal);
      }),
    };
    const index = questions.push({ task: from, name, type }) - 1;
    const response = (await batch.answers.finally(() => signal?.throwIfAborted()))[index];
    if (!response) throw new EngineApiError(404, t('The task that sends the DNS query is no longer running.'));
    return withoutGuesses(response);
  };
  return {
    real: real.name,
    resolve,
    async lookUp(request) {
      const { reply, troubles } = await resolve(request);
      return { rcode: reply.rcode, answers: reply.answers, troubles, now: model.now() };
    },
    // Reports a paused clock: answers change only when the swarm's objects do, so a DNS watch needs no timer.
    clock: async () => ({ now: model.now(), paused: true, speed: 1 }),
    containers: async () =>
      model.objects.tasks
        .values()
        .filter((task) => task.ServiceID && isRunning(task))
        .map((task) => ({
          id: task.ID,
          name: containerName(model, task),
          node: nodeName(model, task.NodeID),
          image: task.Spec.ContainerSpec?.Image ?? '',
          state: 'running',
          networks: (task.NetworksAttachments ?? []).map(({ Network }) => Network.Spec.Name),
        })),
  };
}

/** Removes the details that the simulated copy made up: its sockets, gossip times and external DNS servers. */
function withoutGuesses({ reply, trace, troubles, recordsOverUdp }: LabDnsResponse): LabDnsResponse {
  const isOwn = trace.some(({ hop }) => hop === 'resolver') && !trace.some(({ hop }) => hop === 'forward');
  const kept = ['ask', 'resolver', 'candidate', 'network', 'record', ...(isOwn ? ['answer'] : [])];
  return {
    reply: isOwn ? reply : { ...reply, silent: false, rcode: 'NXDOMAIN', answers: [], authority: [] },
    trace: trace
      .filter(({ hop }) => kept.includes(hop))
      .map((hop) =>
        hop.hop === 'record' ? { ...hop, records: hop.records.map((record) => ({ ...record, since: '' })) } : hop,
      ),
    troubles,
    ...(isOwn && recordsOverUdp !== undefined && { recordsOverUdp }),
  };
}

/** Returns undefined if the user declines. */
export const askRealSwarm = (
  real: RealSwarm,
  { name, type }: Question,
  askers: readonly Asker[],
  { signal, progress }: AskOptions,
) =>
  real.ask(
    askers.map(({ id }) => ({ task: id, name: questionName(name, type), type })),
    { signal, progress },
  );

export async function compareWithExpected(
  question: Question,
  expected: ExpectedAnswer,
  got: RealAnswer,
  view: QueryContext,
): Promise<NonNullable<Answer['real']> & { readonly result: string }> {
  const { name, type } = question;
  const answers = got.answers.map((data) => ({ name, type, ttl: 0, data }));
  const reply = lookupToReply({ rcode: got.rcode as DnsRcode, answers });
  const { lack, ...found } = await explainDnsReply(question, { reply }, { ...view, isExpected: false });

  // Drop the tasks behind a VIP, because the query on the real swarm saw only addresses.
  const targets = found.targets.map(({ behind: _, ...target }) => target);
  const addresses = targets.map(({ address, owner }) => `${address} (${owner})`).join(', ');
  const hasVip = found.targets.some(({ behind }) => behind);
  const sentence = hasVip ? t('{0} resolves to {1}.', found.name, addresses) : found.sentence;

  const verdict = judgeRealAnswer(expected, got, targets, view.asker);
  const isGood = answers.length > 0 && verdict.isNote === true;
  const finding = { ...found, sentence, targets, causes: [], isGood, ...(lack && !hasVip && !isGood && { lack }) };
  const outcome = got.rcode === 'unresolved' ? 'NXDOMAIN' : dnsOutcome(reply);
  const text = got.command ? `$ ${got.command}\n${got.text}` : got.text;
  return { finding, verdict, text, result: hasVip ? t('virtual IP') : resultText({ question, finding, outcome }) };
}
