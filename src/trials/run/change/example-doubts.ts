// Handles the failures that example values cause before any task starts, where no second trial can get past them.

import { say } from '../../../formats/message';
import { shortList } from '../../../observation/swarm-problem';
import type { Problem } from '../../../problems/problem';
import { firstService } from '../../../problems/problem';
import { doubtOf } from '../../../rules/on-copy';
import { restsOnExample } from '../../../rules/unchecked/stand-in';
import { findExamplesBehind, findInventionBehind } from '../../copy/blame/blame';
import type { Refusal } from '../../copy/blame/refusal';
import { wordsFor } from '../../plan/context';
import type { TrialSettings } from '../../plan/inputs';
import { inventionsOf } from '../../plan/inventions/inventions';
import { emptyFacts } from '../../plan/plan';
import { withExamples } from '../../plan/unset-variables';
import { excuseServices } from '../../plan/verdict';
import type { TriedStack } from '../stacks/try-stacks';
import { refusalAlone, untriedStack } from '../stacks/try-stacks';

/** Turns a refusal of an example value, and a task that finds no node for one, into a doubt. */
export async function withExampleDoubts(settings: TrialSettings, tried: TriedStack): Promise<TriedStack> {
  const { plan, input, seen } = tried;
  const variables = input.examples?.variables ?? [];
  if (variables.length === 0 || plan.missing) return tried;
  const words = wordsFor(settings);

  if (plan.refusal !== undefined) {
    const { loaded, env = {} } = input;
    const retry: Refusal['retry'] = (values) => refusalAlone(settings, input, withExamples(loaded, env, values));
    const refused = await findExamplesBehind({ error: plan.refusal, loaded, env, retry }, variables);
    if (refused.length > 0) return untried(settings, tried, refused);

    const note = say(
      'The plan used example values for {0}. If the error concerns one of them, supply the real value.',
      shortList(variables),
    );
    return { ...tried, plan: { ...plan, refusalNotes: [...(plan.refusalNotes ?? []), words(note)] } };
  }

  const failing = seen.flatMap(({ kind, services = [] }) => (kind === 'task' ? services : []));
  const doubts = failing.flatMap((service): Problem[] => {
    const waiting = plan.pending.find((task) => task.service === service && task.state === 'pending');
    const failure = { kind: 'placement', message: waiting?.message ?? '' } as const;
    const example = waiting && findInventionBehind(failure, inventionsOf(service, {}, { ...settings, ...input }));
    if (!example) return [];

    const message = say(
      'Swarmscope doesn’t know whether a node can run {0} with the real {1}. The plan used an example value instead, which no node matches.',
      service,
      [example.what],
    );
    return [doubtOf(restsOnExample, [service], message)];
  });
  if (doubts.length === 0) return tried;

  const unsure = new Set(doubts.map(firstService));
  return {
    ...tried,
    plan: excuseServices(plan, unsure),
    seen: [...doubts, ...seen.filter((problem) => problem.kind !== 'task' || !unsure.has(firstService(problem)))],
  };
}

/** Returns a plan that promises nothing, because the deployment stopped at an example value. */
function untried(settings: TrialSettings, { plan, input }: TriedStack, variables: readonly string[]): TriedStack {
  const { stack, refusal = '', assumptions } = plan;
  const message = say(
    'Swarmscope doesn’t know whether Docker accepts the stack with the real value of {0}. The plan used an example value instead, which Docker refuses: {1}',
    shortList(variables),
    refusal.trim().replaceAll('\n', ' '),
  );

  const nothing = { ...emptyFacts(stack), isUntried: true, assumptions };
  return { ...untriedStack(settings, input, nothing), seen: [doubtOf(restsOnExample, [], message)] };
}
