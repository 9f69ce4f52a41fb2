// Handles the failures that example values cause before any task starts, where no second trial can get past them.

import { say } from '../../../formats/message';
import { shortList } from '../../../observation/finding';
import type { Doubt } from '../../plan/doubts';
import { inventionsOf } from '../../plan/inventions/inventions';
import type { Plan, PlanOptions } from '../../plan/plan';
import { refusedExamples } from './refused-examples';
import { doubtLists, wordsFor } from './result';

/** Turns a refusal of an example value, and a task that finds no node for one, into a doubt. */
export async function withExampleDoubts(plan: Plan, options: PlanOptions): Promise<Plan> {
  const variables = options.examples?.variables ?? [];
  if (variables.length === 0 || plan.missing) return plan;
  const words = wordsFor(options);

  if (plan.refusal !== undefined) {
    const refused = await refusedExamples(plan.refusal, options);
    if (refused.length > 0) return untried(plan, refused, options);

    const note = say(
      'The plan used example values for {0}. If the error concerns one of them, supply the real value.',
      shortList(variables),
    );
    return { ...plan, refusalNotes: [...(plan.refusalNotes ?? []), words(note)] };
  }

  const doubts = (plan.failures ?? []).flatMap(({ service }): Doubt<string>[] => {
    const waiting = plan.pending.find((task) => task.service === service && task.state === 'pending');
    const terms = waiting?.message.split(constraintSeparator) ?? [];
    const example = inventionsOf(service, {}, options).find(
      (invention) =>
        invention.kind === 'value' && invention.path.includes('constraints') && terms.includes(invention.value),
    );
    if (!example) return [];

    const message = say(
      'Swarmscope doesn’t know whether a node can run {0} with the real {1}. The plan used an example value instead, which no node matches.',
      service,
      [example.what],
    );
    return [{ kind: 'specific', code: 'stand-in', services: [service], message: words(message) }];
  });
  if (doubts.length === 0) return plan;

  const isSure = ({ service }: { readonly service: string }) =>
    !doubts.some(({ services }) => services.includes(service));
  const failures = plan.failures?.filter(isSure) ?? [];
  const lastChange = Math.max(0, ...plan.rollouts.map(({ capacity }) => capacity.at(-1)?.at ?? 0));
  return {
    ...plan,
    failures,
    pending: plan.pending.filter(isSure),
    rollouts: plan.rollouts.filter(isSure),
    ...(failures.length === 0 && !options.signal?.aborted && { settledAt: lastChange }),
    ...doubtLists([...doubts, ...(plan.notChecked ?? [])]),
  };
}

const constraintSeparator = /[\s=!:]+|node\.labels\./;

/** Returns a plan that promises nothing, because the deployment stopped at an example value. */
function untried(plan: Plan, variables: readonly string[], options: PlanOptions): Plan {
  const { stack, refusal = '', assumed, assumptions } = plan;
  const message = say(
    'Swarmscope doesn’t know whether Docker accepts the stack with the real value of {0}. The plan used an example value instead, which Docker refuses: {1}',
    shortList(variables),
    refusal.trim().replaceAll('\n', ' '),
  );
  const doubt = { kind: 'specific', code: 'stand-in', services: [], message: wordsFor(options)(message) } as const;

  const nothing = { objects: [], rollouts: [], pending: [], lostNames: [] };
  return { stack, ...nothing, isUntried: true, settledAt: 0, assumed, assumptions, ...doubtLists([doubt]) };
}
