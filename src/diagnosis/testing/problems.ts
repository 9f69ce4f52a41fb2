import type { Task } from '../../api';
import { english } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { diagnoseService } from '../state';
import type { ServiceFacts, Stage } from './timeline';
import { serviceOf, swarmAt, taskOf } from './timeline';

/** A task: its state or exit code, the seconds of its creation and last change, and other fields. */
export type Row = readonly [Stage, number, number, Partial<Task>?];

/** The ID of the task that was created at this second. */
export const taskAt = (created: number): string => `app.1.${created}`;

/** Diagnoses the service `app` at a second. A problem's `text` has its message, evidence and fix. */
export function problemsAt(now: number, facts: ServiceFacts, rows: readonly Row[], more: Partial<Observation> = {}) {
  const service = serviceOf('app', facts);
  const tasks = rows.map((row) => taskOf(service, ...row));
  const services = [service, ...(more.services ?? [])];
  const swarm = { ...swarmAt(now, [], []), ...more, services, tasks: [...tasks, ...(more.tasks ?? [])] };

  return diagnoseService(service, tasks, swarm).map((problem) => ({
    ...problem,
    text: [problem.message, ...problem.evidence, problem.fix].map(english).join(' '),
  }));
}
