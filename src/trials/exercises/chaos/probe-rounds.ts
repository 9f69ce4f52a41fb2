import { CopyView } from '../../connections/copy-view';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { Probe, ProbeSender } from './probes';

interface Tally {
  readonly sender: ProbeSender;
  readonly probe: Probe;
  /** The rounds in a row in which the probe has worked since the swarm last changed. */
  successes: number;
  way?: string | undefined;
}

/** The rounds that a proxy may need to notice a change. Traefik looks at the swarm every 15 seconds. */
const proxyLag = 4;

/**
 * Counts each probe in each round, so that its failures are a share of the time. A probe that has worked between all
 * its tasks isn't sent again until something changes.
 */
export class ProbeRounds {
  readonly #tallies: readonly Tally[];
  #copy: CopyView;
  #round = 0;
  #machines = '';
  /** The time on the cluster's clock, in microseconds, until which the last look holds. */
  #steadyUntil = 0;

  constructor(copy: CopyView, senders: readonly ProbeSender[]) {
    this.#copy = copy;
    this.#tallies = senders.map((sender) => {
      const { kind, from, what, servers } = sender;
      return {
        sender,
        probe: { kind, ...(from !== undefined && { from }), what, servers, asked: 0, failed: 0 },
        successes: 0,
      };
    });

    copy.trial.observe(['service', 'task', 'node'], () => {
      this.#steadyUntil = 0;
    });
  }

  get probes(): Probe[] {
    return this.#tallies.map(({ probe }) => probe);
  }

  /** Runs one round. Each round uses another task or machine. */
  async run(): Promise<void> {
    if (this.#tallies.length === 0) return;

    this.#noteChanges();
    this.#round++;
    for (const tally of this.#tallies) {
      this.#count(tally);
      await this.#copy.trial.yieldToHost();
    }
  }

  #noteChanges(): void {
    const { trial } = this.#copy;
    const machines = describeMachines(trial);
    if (machines === this.#machines && trial.clock * 1_000 < this.#steadyUntil) return;

    this.#machines = machines;
    this.#copy = new CopyView(trial);
    this.#steadyUntil = findSteadyUntil(this.#copy);
    for (const tally of this.#tallies) {
      const way = tally.sender.describeWay?.(this.#copy);
      if (way === undefined || way !== tally.way) tally.successes = 0;
      tally.way = way;
    }
  }

  #count(tally: Tally): void {
    const { sender, probe } = tally;
    const attempts = sender.attempts(this.#copy);
    const attempt = attempts[this.#round % attempts.length];
    // A client without a running task is reported for its missing replicas instead.
    if (!attempt) return;

    probe.asked++;
    if (this.#isProven(tally, attempts.length)) return;

    const works = attempt();
    tally.successes = works ? tally.successes + 1 : 0;
    if (!works) probe.failed++;
  }

  #isProven({ sender, successes, way }: Tally, clients: number): boolean {
    const serverTasks = sender.servers.flatMap((server) => this.#copy.tasksOf(server));
    const pairs = clients * Math.max(1, serverTasks.length);
    if (!sender.describeWay) return successes >= pairs;

    // On a broken way, a proxy may still use an address that it remembers, but not for ever.
    return way !== undefined && successes >= pairs + proxyLag;
  }
}

const listFaults = ({ engines }: TrialCluster) => engines[0]?.cluster.faults.list() ?? [];

/** Describes the faults and the containers, which may change without the managers' knowledge. */
function describeMachines(trial: TrialCluster): string {
  const containers = trial.engines.flatMap(({ daemon }) => [...daemon.containers.list()]);
  const running = containers.filter(({ status }) => status === 'running');
  return [...listFaults(trial).map(({ id }) => id), ...running.map(({ id, health }) => id + health?.status)].join();
}

/** Returns when time alone may change a result: gossip reaches a node, or a packet gets lost by chance. */
function findSteadyUntil({ trial, running }: CopyView): number {
  if (listFaults(trial).some(({ kind }) => kind === 'packet loss')) return 0;

  return running.reduce((until, { container }) => Math.min(until, container.sandbox?.steadyUntil() ?? until), Infinity);
}
