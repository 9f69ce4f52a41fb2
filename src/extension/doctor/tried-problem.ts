import type { SwarmProblem } from '../../diagnosis';
import { withTimeout } from '../../observation/requests';
import { withRivals } from '../../trials/doctor/repair-scope';
import { observationOf } from '../../views/model/health';
import type { App } from '../app';
import { timers } from '../cluster/simulation';
import { trials } from '../thread/trials';

/** A hover waits this many milliseconds for the copy. */
const timeout = 8_000;
/** Passing more tasks to the other thread would stall the editor. */
const maxTasks = 2_000;

/** Returns a row's problem after a copy has tried its fix. If that isn't possible, the problem loses its command. */
export async function triedProblem<Found extends SwarmProblem>({ model }: App, problem: Found): Promise<SwarmProblem> {
  const { repair } = problem;
  const [step] = repair?.steps ?? [];
  if (!repair || !step) return problem;

  const { nodes, networks, now, services: all = [] } = observationOf(model.objects, Date.parse(model.now()));
  const services = withRivals(all, step.service);
  const tasks = services.flatMap(({ ID }) => model.objects.tasksOfService(ID));
  const untried = { ...problem, fix: repair.title, command: undefined, mayRollBack: step.kind === 'rollback' };
  if (tasks.length > maxTasks) return untried;

  const cluster = { nodes, networks, now, services, tasks };
  const run = (signal: AbortSignal) =>
    trials.run('withTriedRepairs', { problems: [problem], cluster, host: timers, signal });
  const [tried = untried] = await withTimeout(timeout, run).catch(() => []);
  return tried;
}
