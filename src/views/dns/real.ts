import type { DnsRcode, DnsReply, LabDnsResponse } from '../../api';
import { EngineApiError } from '../../client/transport';
import type { DnsQuestion, RealAnswer } from '../../diagnosis/probe/ask';
import type { ClusterModel } from '../model/cluster-model';
import { t } from '../model/l10n';
import { containerName, nodeName } from '../model/rows/task-rows';
import { isRunning } from './model/directory';
import { answerText } from './model/distribution';
import type { QueryContext, Reply } from './model/explanation';
import { explainDnsReply } from './model/explanation';
import type { Answer, Asker, Cause } from './protocol';
import type { AnswerWithReplies, Resolver } from './queries';
import { lookupToReply } from './queries';

/** The DNS panel's access to a real swarm. */
export interface RealSwarm {
  readonly name: string;
  /**
   * Predicts DNS answers on a fresh simulated copy, without writing to the real swarm. A query from a task that isn't
   * running gets undefined.
   */
  expect(questions: readonly DnsQuestion[], signal?: AbortSignal): Promise<(LabDnsResponse | undefined)[]>;
  /** Runs a query on the real swarm. Returns undefined if the user declines. */
  ask(question: DnsQuestion, signal?: AbortSignal): Promise<RealAnswer | undefined>;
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

export async function compareWithExpected(
  expected: AnswerWithReplies,
  got: RealAnswer,
  view: QueryContext,
): Promise<Answer['real']> {
  const { name, type } = expected.question;
  const answers = got.answers.map((data) => ({ name, type, ttl: 0, data }));
  const reply = lookupToReply({ rcode: got.rcode as DnsRcode, answers });
  const found = await explainDnsReply(expected.question, { reply }, { ...view, isExpected: false });
  // Drop the tasks behind a VIP, because the query on the real swarm saw only addresses.
  const targets = found.targets.map(({ behind: _, ...target }) => target);
  const addresses = targets.map(({ address, owner }) => `${address} (${owner})`).join(', ');
  const hasVip = found.targets.some(({ behind }) => behind);
  const sentence = hasVip ? t('{0} resolves to {1}.', found.name, addresses) : found.sentence;
  const verdict = verdictOf(expected.replies[0]!, reply, view.asker);
  const isGood = answers.length > 0 && verdict.isNote === true;
  return { finding: { ...found, sentence, targets, causes: [], isGood }, verdict, text: got.text };
}

function verdictOf(expected: DnsReply, real: Reply, { node }: Asker): Cause {
  if (answerText(expected) === answerText(real))
    return { text: t('The real swarm’s DNS answer matches the simulated one.'), isNote: true };
  if (expected.answers.length === 0)
    return {
      text: t('The simulated copy doesn’t know this name, so it can’t confirm the real DNS answer.'),
      isNote: true,
    };
  const known = new Set(expected.answers.map(({ data }) => data));
  // A DNS message over UDP holds 512 bytes, and a record takes its name plus 16 bytes.
  const isFull = (real.answers.length + 2) * (expected.question.name.length + 16) > 512;
  if (isFull && real.answers.length > 0 && real.answers.every(({ data }) => known.has(data)))
    return {
      text: t(
        'The real swarm returned expected addresses, but only some of them, because long DNS answers are truncated over UDP. The remaining addresses weren’t checked.',
      ),
      isNote: true,
    };
  return {
    text: t('The real swarm’s DNS answer differs from the simulated one.'),
    advice: t(
      'Unless a task has just started or stopped, the node {0} has missing or stale DNS records. Check port 7946 between the nodes.',
      node,
    ),
  };
}
