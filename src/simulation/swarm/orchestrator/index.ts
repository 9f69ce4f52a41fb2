import type { ControlContext, ControlLoop } from '../control-loop';
import { ConstraintEnforcer } from './constraintenforcer/constraint-enforcer';
import { GlobalOrchestrator } from './global/orchestrator';
import { JobsOrchestrator } from './jobs/orchestrator';
import { ReplicatedOrchestrator } from './replicated/orchestrator';
import { TaskReaper } from './taskreaper/task-reaper';

/**
 * The orchestrators, which create and stop tasks to match the services' specs. They communicate only through the store.
 * Placing, allocating and running tasks happen elsewhere.
 */

/**
 * Creates this folder's loops in the order in which a new leader starts them. Each gets its own random stream, which
 * also depends on the store's index, so that a later leader never repeats an earlier leader's IDs.
 */
export function createOrchestrators(context: ControlContext): ControlLoop[] {
  const life = context.store.index;
  const own = (name: string): ControlContext => ({ ...context, random: context.random.stream(`${name} ${life}`) });
  return [
    new ReplicatedOrchestrator(own('replicated orchestrator')),
    new GlobalOrchestrator(own('global orchestrator')),
    new JobsOrchestrator(own('jobs orchestrator')),
    new TaskReaper(own('task reaper')),
    new ConstraintEnforcer(own('constraint enforcer')),
  ];
}
