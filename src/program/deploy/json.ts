// Writes the end of a run of `deploy` as JSON. The manual names each field.
import type { Ending } from '../../deploy/run';
import { english } from '../../formats/message';
import { formatJson } from '../../formats/one-line';
import { planData } from '../../trials/report/plan-json';
import { swarmData } from '../../trials/report/swarm-json';
import type { Run } from './run';

interface EndingData extends ReturnType<typeof describeEnding> {
  readonly rollback?: EndingData | undefined;
}

function describeEnding(run: Run, ending: Ending) {
  const { stack, outcome, reason, record, plan, judged, bill, replaced, isRollback } = ending;
  const shownPlan = isRollback ? run.rollbackPlans.get(stack) : plan;
  return {
    stack,
    outcome,
    reason: reason && english(reason),
    release: record?.number,
    restores: record?.restores,
    requests: bill?.requests,
    problems: shownPlan ? planData(shownPlan).problems : [],
    findings: judged && !replaced ? swarmData(judged).findings : [],
  };
}

const toData = (run: Run, ending: Ending): EndingData => ({
  ...describeEnding(run, ending),
  rollback: ending.rollback && toData(run, ending.rollback),
});

/** Does nothing for another format. `stacks` also has those whose turn hasn't come. */
export function printJson(run: Run, stacks: readonly string[], endings: readonly Ending[], status: number): void {
  if (run.values.format !== 'json') return;

  const items = stacks.map((stack) => {
    const ending = endings.find((one) => one.stack === stack);
    return ending ? toData(run, ending) : { stack, outcome: 'skipped', problems: [], findings: [] };
  });
  process.stdout.write(formatJson({ status, stacks: items }));
}
