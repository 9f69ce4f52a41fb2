import { t } from '../model/l10n';
import type { Asked, Resolver } from './asking';
import { answerText } from './model/everywhere';
import type { Reply, Viewpoint } from './model/finding';
import { findingOf } from './model/finding';
import type { Answer, Asker, Cause, Question } from './protocol';

/** The answer that a job got on a real swarm, and what it printed. */
export interface RealReply {
  readonly reply: Reply;
  readonly text: string;
}

/** A real swarm, as the panel needs it. */
export interface RealSwarm {
  readonly name: string;
  /** Answers from a copy of the swarm as it is now. It only reads the swarm. */
  resolver(signal?: AbortSignal): Resolver;
  /** Asks on the swarm itself. Undefined when the user declines. */
  ask(question: Question, asker: Asker, signal?: AbortSignal): Promise<RealReply | undefined>;
}

/** The real answer beside the expected one. */
export async function compared(expected: Asked, got: RealReply, view: Viewpoint): Promise<Answer['real']> {
  const found = await findingOf(expected.question, got, { ...view, isExpected: false });
  // The job has seen addresses, not the tasks behind a virtual one.
  const targets = found.targets.map(({ behind: _, ...target }) => target);
  const addresses = targets.map(({ address, owner }) => `${address} (${owner})`).join(', ');
  const hasVip = found.targets.some(({ behind }) => behind);
  const sentence = hasVip ? t('{0} resolves to {1}.', found.name, addresses) : found.sentence;
  const verdict = verdictOf(expected.replies[0]!, got.reply, view.asker);
  const isGood = got.reply.answers.length > 0 && verdict.isNote === true;
  return { finding: { ...found, sentence, targets, causes: [], isGood }, verdict, text: got.text };
}

function verdictOf(expected: Reply, real: Reply, { node }: Asker): Cause {
  if (answerText(expected) === answerText(real) || expected.answers.length + real.answers.length === 0)
    return { text: t('Both answers agree.'), isNote: true };
  if (expected.answers.length === 0)
    return { text: t('The copy doesn’t know this name, so it can’t confirm the answer.'), isNote: true };
  return {
    text: t('The real answer differs from the expected one.'),
    advice: t(
      'If no task has changed meanwhile, {0} has missing or old records. Check port 7946 between the nodes.',
      node,
    ),
  };
}
