// Runs the trials of one release, and removes their services.
import type { ServiceSpec } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRefusal, refusalOf } from '../../client/transport';
import { defaultMinUptime } from '../../diagnosis/wait';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { textsOf } from '../../observation/logs';
import { verbatim } from '../../observation/swarm-problem';
import { trialOfLabel } from '../../observation/temporary';
import { describeFailedTrial } from '../../rules/updates/trial-failed';
import { runsOnce, toObservation } from '../../stack/releases/lifetime';
import type { Prerequisites } from '../../stack/releases/order';
import { reservesRoom } from '../../stack/releases/order';
import type { JudgedSwarm } from '../../trials/doctor/judged';
import { judgeSwarm } from '../../trials/doctor/judged';
import type { Traffic } from '../../trials/doctor/traffic';
import { readAccessLogs } from '../../trials/doctor/traffic';
import { durationOf } from '../../trials/doctor/wait-report';
import { shownRefusal } from '../../trials/plan/credentials';
import type { Step } from '../../trials/run/prepared/prepare';
import { persist } from '../clock';
import type { History } from '../history';
import type { Release } from '../release';
import type { Progress, Proposal, Run } from '../run';
import type { TrialChoice } from './choose';
import { findCallees } from './order';
import { choosePages, listHosts } from './pages';
import { toTrialSpec } from './spec';
import type { TrialResult } from './watch';
import { watchTrial } from './watch';

export async function removeTrials(client: EngineClient, stack: string): Promise<void> {
  const own = await client.services.list({ filters: { label: [`${trialOfLabel}=${stack}`] } });
  for (const { ID } of own) await client.services.remove(ID);
}

/** No live run held the stack at this reading, so its trials are those of a killed one. It never throws. */
export async function removeAbandonedTrials(client: EngineClient, { stack, cluster }: History): Promise<void> {
  for (const { ID, Spec } of cluster.services ?? [])
    if (Spec.Labels?.[trialOfLabel] === stack) await client.services.remove(ID).catch(() => {});
}

/** A trial's own service. The engine may have it even if the request has got no answer. */
interface Started {
  readonly name: string;
  id?: string;
  refusal?: Message;
}

export class Trials {
  /** The services whose trials have passed. */
  readonly passed = new Set<string>();
  hasFailed = false;
  /** The services that each one waits for, beside its prerequisites. */
  readonly callees: Prerequisites;
  readonly #release: Release;
  readonly #choices: ReadonlyMap<string, TrialChoice>;
  readonly #started = new Map<string, Started>();
  readonly #began: number;
  #accessLines: Promise<string[]> | undefined;

  constructor(
    private readonly run: Run,
    { release, plan, trials = [] }: Proposal,
    private readonly traffic: Traffic,
    private readonly progress: Progress,
  ) {
    this.#release = release;
    this.#choices = new Map(trials.flatMap((choice) => (choice.whyNot ? [] : [[choice.service, choice]])));
    this.callees = this.#choices.size > 0 ? findCallees(release, trials, plan?.compared?.connections ?? []) : new Map();
    this.#began = run.clock.now();
  }

  /** True if this write has to wait for a trial. */
  isDue({ kind, action, name }: Step): boolean {
    return kind === 'services' && action === 'update' && this.#choices.has(name);
  }

  /** Returns a service's prerequisites and migrations. Not even its trial starts before them. */
  listJobsBefore(name: string): string[] {
    const { state, history, prerequisites } = this.#release;
    const callees = this.callees.get(name) ?? [];
    const migrations = state.filter(
      (spec) => callees.includes(spec.Name) && runsOnce(spec, toObservation(history.cluster)),
    );
    return [...(prerequisites.get(name) ?? []), ...migrations.map(({ Name }) => Name)];
  }

  /** Returns the open steps whose trials may run side by side. One that reserves room or lacks a job waits for its turn. */
  listEarly(open: readonly Step[]): Step[] {
    const unsent = new Set(open.map(({ name }) => name));
    const lacksJob = ({ name }: Step) => this.listJobsBefore(name).some((job) => unsent.has(job));
    return open.filter(
      (step) => this.isDue(step) && !lacksJob(step) && !reservesRoom(step.request.body as ServiceSpec),
    );
  }

  /** Tries a write that has all its IDs. Returns the report if the trial fails. Throws if the swarm can't be read. */
  async judge(step: Step): Promise<JudgedSwarm | undefined> {
    const { name } = step;
    const { history, state } = this.#release;
    this.#tell(say('Trying the new release of {0} beside the running one.', name));

    // A task that has started before its callees were ready gets a second chance.
    if (this.callees.get(name)?.length && (await this.#hasEnded(name))) await this.#stop(name);
    const result = await this.#watch(step, await this.start(step));
    await this.#stop(name);

    if (result.outcome === 'passed') this.passed.add(name);
    if (result.outcome !== 'failed') return this.#tell(describeResult(name, result));

    this.hasFailed = true;
    const problems = history.running.flatMap((service) =>
      service.Spec.Name === name ? describeFailedTrial(service, result.evidence) : [],
    );
    const took = durationOf(this.run.clock.now() - this.#began);
    const wait = { stack: history.stack, took, outcome: 'failed', excused: '' } as const;
    const judged = judgeSwarm({ problems, unchecked: [], wait });
    return this.run.hidePrivate?.(judged, [...history.state, ...state]) ?? judged;
  }

  /** It never throws, because the next run removes what stays. */
  async stopAll(): Promise<void> {
    for (const name of [...this.#started.keys()]) await this.#stop(name).catch(() => {});
  }

  /** Does nothing if the trial runs already. */
  async start({ name, request, headers }: Step): Promise<Started> {
    const known = this.#started.get(name);
    if (known) return known;

    const ports = (this.#choices.get(name)?.ports ?? []).map(({ port }) => port);
    const body = toTrialSpec(request.body as ServiceSpec, this.#release.history.stack, ports);
    const started: Started = { name: body.Name };
    this.#started.set(name, started);

    const create = { method: 'POST', path: '/services/create', headers, body } as const;
    const { status, body: answer } = await this.run.client.transport.request(create);
    if (status < 400) started.id = (answer as { readonly ID: string }).ID;
    else started.refusal = verbatim(shownRefusal(refusalOf(create, status, answer).message));
    return started;
  }

  async #hasEnded(name: string): Promise<boolean> {
    const id = this.#started.get(name)?.id;
    const tasks = id ? await this.run.client.tasks.list({ service: [id] }) : [];
    return tasks.some(({ Status }) => isTerminal(Status.State));
  }

  async #watch({ name, request, headers = {} }: Step, { id = '', refusal }: Started): Promise<TrialResult> {
    if (refusal) return { outcome: 'untried', reason: refusal };

    const { client, clock, settings } = this.run;
    const { urls, minUptime = defaultMinUptime, timeout } = settings;
    const spec = request.body as ServiceSpec;
    this.#accessLines ??= readAccessLogs(client, this.traffic).then((logs) =>
      logs.flatMap(({ lines }) => textsOf(lines)),
    );

    const trial = {
      id,
      stack: this.#release.history.stack,
      service: name,
      sendsLogin: Object.keys(headers).length > 0,
      host: listHosts(spec)[0] ?? urls[0]?.host ?? 'localhost',
      ports: this.#choices.get(name)?.ports ?? [],
      pages: choosePages(spec, urls, await this.#accessLines),
    };
    return watchTrial(client, trial, { clock, minUptime, timeout, signal: this.progress.signal });
  }

  async #stop(name: string): Promise<void> {
    const { client, clock } = this.run;
    const started = this.#started.get(name);
    if (!started) return;

    await persist(clock, () => client.services.remove(started.name)).catch((error: unknown) => {
      if (!isRefusal(error) || error.status !== 404) throw error;
    });
    this.#started.delete(name);
  }

  #tell(text: Message): undefined {
    void this.progress.tell({ kind: 'trial', text });
  }
}

function describeResult(name: string, result: Exclude<TrialResult, { outcome: 'failed' }>): Message {
  if (result.outcome === 'untried') return say('{0} goes out without a trial: {1}.', name, [result.reason]);
  if (result.goodAnswers === undefined)
    return say(
      'The trial of {0} has stayed up. It wasn’t asked, because no container in reach can send it a request.',
      name,
    );
  return say(
    'The trial of {0} has stayed up, and does as well as the running tasks. Good answers: {1}.',
    name,
    result.goodAnswers,
  );
}
