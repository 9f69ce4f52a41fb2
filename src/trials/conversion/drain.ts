// Drains each node of a trial's swarm once, as its owner will do for the first reboot.
import type { Service } from '../../api';
import { isJob, isRunning } from '../../observation/observation';
import { isLive } from '../../observation/slots';
import type { TrialCluster } from '../copy/trial-cluster';

export interface DrainResult {
  /** The services that ran before, and for which the swarm starts no task again. */
  readonly lost: readonly string[];
  /** The services whose new tasks weren't running when the wait ended. */
  readonly undecided: readonly string[];
}

/** Milliseconds of the simulation's clock. */
const stopTimeout = 2 * 60_000;
const startTimeout = 10 * 60_000;

export async function drainEachNode(trial: TrialCluster): Promise<DrainResult> {
  const runs = ({ ID }: Service) => trial.tasksOf(ID).some(isRunning);
  const hasTask = ({ ID }: Service) => trial.tasksOf(ID).some(isLive);
  const hasCompleted = ({ ID }: Service) => trial.tasksOf(ID).some(({ Status }) => Status.State === 'complete');
  const services = (await trial.client.services.list()).filter((service) => !isJob(service) && runs(service));

  for (const { ID } of trial.all('node')) {
    await trial.changeNode(ID, { Availability: 'drain' });
    await trial.pass(stopTimeout, () => !trial.all('task').some((task) => task.NodeID === ID && isRunning(task)));
    await trial.changeNode(ID, { Availability: 'active' });
  }

  // A service that ends and starts again by itself counts once it has run.
  const away = new Set(services);
  await trial.pass(startTimeout, () => {
    for (const service of away) if (runs(service) || hasCompleted(service)) away.delete(service);
    return away.size === 0;
  });

  const listNames = (isChosen: (service: Service) => boolean) =>
    [...away].filter(isChosen).map(({ Spec }) => Spec.Name);
  return { lost: listNames((service) => !hasTask(service)), undecided: listNames(hasTask) };
}
