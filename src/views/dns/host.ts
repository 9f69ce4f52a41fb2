import { messageOf } from '../../api/errors';
import { quoteIfNeeded } from '../../formats/words';
import { batched } from '../batched';
import type { LiveConnections } from '../connections/live-connections';
import { engineWords } from '../model/forms/plain-words';
import { t } from '../model/l10n';
import { byName } from '../model/rows/rows';
import type { ViewContext } from '../view-context';
import type { DnsEnvironment } from './environment';
import { askEverywhere } from './everywhere';
import type { Follower } from './follow';
import { followAnswer, followTable } from './follow';
import type { LastAsker } from './model/asker';
import {
  describeAsker,
  findAsker,
  nextQueryContainer,
  pickContainerOnSharedNetwork,
  pickNeighbour,
  sameOrSiblingContainer,
} from './model/asker';
import { ClientCaches } from './model/client-cache';
import { digArguments } from './model/dig';
import { Directory } from './model/directory';
import { explainFix, withoutCauses } from './model/held-back';
import { findFailure } from './model/map-cause';
import { declaredNames, expandShortName, knownNames, shortName } from './model/names';
import { formatQueryInput, isAddress } from './model/query-input';
import { resultText } from './model/result';
import type { Answer, AnswerTable, Asker, Fix, FromPage, OpenResolver, PanelState, Question, ToPage } from './protocol';
import type { AnswerWithReplies, AskOptions, Resolver } from './queries';
import { answerWithoutAsker, askDns, queryContextOf } from './queries';
import { askRealSwarm, compareWithExpected, expectedResolver } from './real';
import { pageStrings } from './strings';
import { NameWatch } from './watch';

const historyKey = 'swarmscope.dns.history';
const askerKey = 'swarmscope.dns.asker';
const historyLength = 50;

export interface OpenTarget {
  /** The DNS query of a connection between services. Its `from` is the client service's name, not a container ID. */
  readonly connection?: Question | undefined;
  readonly service?: string | undefined;
  readonly container?: string | undefined;
}

type DnsContext = Pick<ViewContext, 'client' | 'model'> & {
  readonly connections: Pick<LiveConnections, 'of' | 'state' | 'whenCurrent'>;
};

/** The back end of the DNS panel. It sends queries, keeps their history and watches a name. */
export class DnsHost {
  readonly #context: DnsContext;
  readonly #environment: DnsEnvironment;
  readonly #caches = new ClientCaches();
  #history: readonly Answer[] = [];
  #isOfLesson = false;
  /** True if the page has last got its answers without their causes. */
  #hasHeldBack = false;
  #askers: readonly Asker[] = [];
  /** The container that the panel sends its queries from. */
  #lastAsker: LastAsker | undefined;
  #running: AbortController | undefined;
  readonly #sendStateSoon = batched(() => this.#sendState(), 250);
  #everywhere: AnswerTable | undefined;
  #watch: NameWatch | undefined;
  /** The history index of the displayed answer. */
  #frontIndex = 0;
  #follower: Follower | undefined;
  #halted: string | undefined;
  #resolvers: readonly OpenResolver[] = [];
  /** Messages to post after the next state message. */
  #pending: ToPage[] = [];

  constructor(context: DnsContext, place: DnsEnvironment) {
    this.#context = context;
    this.#environment = place;
    this.#loadHistory();
  }

  #loadHistory(): void {
    const { isInLesson = false, memory } = this.#environment;
    this.#isOfLesson = isInLesson;
    this.#history = isInLesson ? [] : ((memory.get(historyKey) as Answer[] | undefined) ?? []);
  }

  /** Handles a change of the cluster. `path` is the `/lab` request that caused it, if any. */
  changed(path = ''): void {
    // Clear the cached DNS answers when the simulation switches to another history.
    if (/^\/lab\/(reset|rewind|journal|fork|branches|moment)/.test(path)) this.#caches.clear();
    if (path === '/lab/reset') this.#forgetSimulation();
    this.#watch?.touch();
    if (this.#environment.visible) this.#follower?.touch();
    else this.#unfollow();
    this.#refreshSoon();
  }

  /** A new swarm has none of the containers that have asked. */
  #forgetSimulation(): void {
    if (!this.#environment.real) {
      this.leave();
      this.#pending = [{ kind: 'fill', from: '', name: '' }];
    }
    void this.#environment.memory.update(askerKey, undefined);
    if (this.#isOfLesson || this.#environment.isInLesson) this.#loadHistory();
    else void this.#saveHistory(this.#history.filter(({ expectedOn }) => expectedOn !== undefined));
  }

  /** Takes the names and the causes of a new trial. */
  connectionsChanged(): void {
    if (!this.#environment.visible) return;

    if (this.#hasHeldBack !== this.#context.model.faults.holdsBack) this.#refreshSoon();
    this.#watch?.touch();
    this.#follower?.touch();
    this.#environment.post({ kind: 'declared', names: this.#declaredBy(this.#lastAsker?.id ?? '') });
  }

  /** Cancels all queries and watches before another cluster is shown. */
  leave(): void {
    this.#sendStateSoon.cancel();
    this.#running?.abort();
    this.#unwatch();
    this.#bringToFront(0);
    this.#lastAsker = undefined;
  }

  /** Runs a query for a connection, container or service. Without any, only focuses the form. */
  async open({ connection, service, container }: OpenTarget): Promise<void> {
    try {
      if (connection) await this.#runExclusive((options) => this.#askAs(connection, options));
      else if (container !== undefined) await this.#runExclusive((options) => this.#askFrom(container, options));
      else if (service !== undefined) await this.#runExclusive((options) => this.#askNear(service, options));
      else this.#pending.push({ kind: 'fill' });
    } catch (error) {
      this.#pending.push({ kind: 'failed', message: messageOf(error) });
    }
    await this.#sendState();
  }

  /** Runs a query and shows the answer. Throws if the engine refuses it. */
  async ask(question: Question): Promise<AnswerWithReplies> {
    const answer = await this.#ask(question, await this.#options());
    await this.#fill(answer.question);
    await this.#sendState();
    return answer;
  }

  async receive(message: FromPage): Promise<void> {
    try {
      await this.#act(message);
    } catch (error) {
      this.#fail(error);
    }
    if (message.kind !== 'select') await this.#sendState();
  }

  async #act(message: FromPage): Promise<unknown> {
    const { lab } = this.#context.client;
    switch (message.kind) {
      case 'ready':
        return undefined;
      case 'select':
        this.#environment.post({ kind: 'declared', names: this.#declaredBy(message.from) });
        return this.#remember(message.from);
      case 'cancel':
        return this.#running?.abort();
      case 'clear':
        this.#bringToFront(0);
        this.#caches.clear();
        return this.#saveHistory([]);
      case 'start':
        return this.#context.model.era === '1.12'
          ? this.#environment.createService()
          : this.#environment.openTerminal?.();
      case 'front':
        return this.#bringToFront(message.index);
      case 'askNear':
        return this.#runExclusive((options) => this.#askNear(message.name, options));
      case 'ask':
        await this.#remember(message.question.from);
        return this.#runExclusive((options) => this.#ask(message.question, options));
      case 'askForReal':
        return this.#runExclusive((options) => this.#askForReal(message.question, options));
      case 'everywhere':
        return this.#runExclusive(async (options) => {
          const table = await askEverywhere(message.question, options, this.#environment);
          this.#bringToFront(0);
          this.#everywhere = table;
          this.#pending.push({ kind: 'show', what: 'everywhere' });
        });
      case 'watch':
        await this.#options();
        return this.#startWatch(message.question, this.#asker(message.question.from).name);
      case 'unwatch':
        return this.#unwatch();
      case 'fix':
        return this.#fix(message.label);
      case 'copyDig':
        return this.#copyDig(message.question);
      case 'openResolver': {
        const { name, from } = message.question;
        const { address } = await lab.openResolver({ container: from });
        return this.#environment.post({
          kind: 'told',
          message: digCommand(address, { ...message.question, name: name || 'web' }),
        });
      }
      case 'closeResolver':
        return lab.closeResolver(message.id);
      case 'copyResolver': {
        const open = this.#resolvers.find(({ id }) => id === message.id);
        return open && this.#environment.copy(open.command);
      }
    }
  }

  /** Aborts the running job and runs `work`, with progress and cancellation. */
  async #runExclusive(work: (options: AskOptions) => Promise<unknown>): Promise<void> {
    this.#running?.abort();
    const running = new AbortController();
    this.#running = running;
    const progress = (done: number, of: number) => this.#environment.post({ kind: 'busy', done, of });
    progress(0, 1);
    try {
      await work({ ...(await this.#options(running.signal)), progress });
    } catch (error) {
      if (error !== running.signal.reason) throw error;
    } finally {
      if (this.#running === running) this.#running = undefined;
    }
  }

  /** Lists the running containers again, and returns the options for the next DNS query. */
  async #options(signal?: AbortSignal): Promise<AskOptions> {
    await this.#environment.start();
    const { real } = this.#environment;
    const resolver: Resolver = real ? expectedResolver(real, this.#context.model, signal) : this.#context.client.lab;
    this.#askers = (await resolver.containers())
      .filter(({ state }) => state === 'running')
      .map(({ id, name, node, networks, addresses }) => ({ id, name, node, networks, addresses }));

    const { status, tried } = this.#context.connections.state;
    const { objects, era, faults } = this.#context.model;
    const directory = new Directory(objects, this.#askers, {
      connections: status === 'current' ? tried : [],
      offersRepairs: this.#environment.repair !== undefined,
      era,
      isStoreOff: faults.isStoreOff,
    });
    return { resolver, signal, directory };
  }

  #asker(from: string): Asker {
    if (from === '') throw new Error(this.#describeStart().text);
    if (this.#askers.some(({ id, name }) => id === from || name === from)) return findAsker(from, this.#askers);

    const [service = '', ...slot] = from.split('.');
    return findAsker([this.#fullName(service), ...slot].join('.'), this.#askers);
  }

  #fullName(service: string): string {
    return expandShortName(service, this.#context.model.objects.services.values());
  }

  #describeStart(): { readonly text: string; readonly button?: string } {
    const { era } = this.#context.model;
    if (era === '1.12')
      return {
        text: t('No container is running. Create a service, or start a container with docker run.'),
        button: t('Create Service'),
      };

    return {
      text: t('No container is running. Docker {0} has no services, so start one with docker run.', era),
      button: this.#environment.openTerminal && t('Open Swarm Terminal'),
    };
  }

  async #ask(
    question: Question,
    options: AskOptions,
    more?: (answer: AnswerWithReplies) => Promise<Pick<Answer, 'real' | 'service'>>,
  ): Promise<AnswerWithReplies> {
    const asker = this.#asker(question.from);
    const once = options.resolver.real !== undefined && ({ times: 1, cache: 'none' } as const);
    const answer = await askDns({ ...question, from: asker.id, ...once }, asker, this.#caches, options);
    const { replies: _, ...kept } = { ...answer, ...(await more?.(answer)) };
    await this.#add(kept);
    return answer;
  }

  /** Looks up the name of a service or a container, from a container that shares a network with it. */
  async #askNear(name: string, options: AskOptions): Promise<void> {
    const { directory } = options;
    const wanted = name.replace(/^tasks\./, '');
    const fullName = this.#fullName(wanted);
    const service =
      directory.services.find(({ Spec }) => Spec.Name === fullName) ??
      directory.services.find((other) => directory.memberships(other).some(({ names }) => names.includes(wanted)));
    if (!service) return this.#askForContainer(name, options);

    const asker = pickContainerOnSharedNetwork(service, directory, this.#lastAsker?.id);
    const question = plainQuestion(asker?.id ?? '', name);
    await this.#fill(question);
    if (asker) await this.#ask(question, options, async () => ({ service: service.ID }));
    else
      await this.#add({
        ...answerWithoutAsker(question, service, directory),
        service: service.ID,
        expectedOn: this.#environment.real?.name,
      });
  }

  async #askForContainer(name: string, options: AskOptions): Promise<void> {
    const container = this.#askers.find((candidate) => candidate.name === name);
    if (!container) throw new Error(t('The service is gone.'));

    const question = plainQuestion(pickNeighbour(container, options.directory, this.#lastAsker?.id).id, name);
    await this.#fill(question);
    await this.#ask(question, options);
  }

  /** Makes a container look up its service's name, or its own name if it has no service. */
  async #askFrom(container: string, options: AskOptions): Promise<void> {
    // A tree row identifies a task by its container ID, but a query on a real swarm needs the task ID.
    const task = options.directory.state.tasks
      .values()
      .find(({ Status }) => Status.ContainerStatus?.ContainerID === container);
    const asker = this.#asker(task?.ServiceID ? task.ID : container);
    const question = plainQuestion(asker.id, options.directory.serviceOf(asker)?.Spec.Name ?? asker.name);
    await this.#fill(question);
    await this.#ask(question, options);
  }

  /** Runs a query from a task of the service that `question.from` names. */
  async #askAs(question: Question, options: AskOptions): Promise<void> {
    const { directory } = options;
    const client = this.#fullName(question.from);
    const asker = directory.askers.find((candidate) => directory.serviceOf(candidate)?.Spec.Name === client);
    await this.#fill({ ...question, from: asker?.id ?? '' });
    if (!asker) throw new Error(t('{0} has no running task to send the DNS query from.', question.from));
    await this.#ask({ ...question, from: asker.id }, options);
  }

  async #fill({ from, name: host, port, path, type }: Question): Promise<void> {
    if (from !== '') await this.#remember(from);
    // Leave the form's record type alone for an IP address, which always gets a reverse lookup.
    const name = formatQueryInput({ host, port, path });
    this.#pending.push({ kind: 'fill', from, name, type: isAddress(host) ? undefined : type });
  }

  async #add(answer: Answer): Promise<void> {
    this.#bringToFront(0);
    await this.#saveHistory([answer, ...this.#history].slice(0, historyLength));
    this.#pending.push({ kind: 'show', what: 'answer' });
  }

  #bringToFront(index: number): void {
    this.#unfollow();
    this.#frontIndex = index;
    this.#everywhere = undefined;
  }

  /** Keeps the displayed table or answer in sync with the simulation. */
  #follow(): Follower | undefined {
    if (this.#environment.real) return undefined;
    const how = { options: (signal: AbortSignal) => this.#options(signal), rest: this.#askers.length / 10 };
    const context = (halted: string | undefined) => {
      this.#halted = halted;
      this.#refreshSoon();
    };
    const table = this.#everywhere;
    if (table) {
      return followTable(table, {
        ...how,
        rest: 500 + how.rest,
        show: (now, halted) => {
          this.#everywhere = now;
          context(halted);
        },
      });
    }
    let answer = this.#answers[this.#frontIndex];
    return (
      answer &&
      followAnswer(answer, this.#caches, {
        ...how,
        show: (now, halted) => {
          if (now !== answer) void this.#saveHistory(this.#history.map((kept) => (kept === answer ? now : kept)));
          answer = now;
          context(halted);
        },
      })
    );
  }

  #unfollow(): void {
    this.#follower?.stop();
    this.#follower = undefined;
    this.#halted = undefined;
  }

  async #askForReal(question: Question, options: AskOptions): Promise<void> {
    const { real, readOnly } = this.#environment;
    if (!real) return;
    if (readOnly) throw new Error(t('This swarm is read-only.'));
    const asker = this.#asker(question.from);
    const [got] = (await askRealSwarm(real, question, [asker], options)) ?? [];
    if (got instanceof Error) throw got;
    if (!got) return;

    const view = queryContextOf(asker, options);
    await this.#ask(question, options, async ({ finding, replies: [reply = { answers: [] }] }) => ({
      real: await compareWithExpected(question, { finding, reply }, got, view),
    }));
  }

  async #saveHistory(history: readonly Answer[]): Promise<void> {
    this.#history = history;
    if (!this.#isOfLesson) await this.#environment.memory.update(historyKey, history);
  }

  get #answers(): Answer[] {
    return this.#history.filter(({ expectedOn }) => expectedOn === this.#environment.real?.name);
  }

  async #fix(label: string): Promise<void> {
    const explanations = [this.#everywhere, this.#watch?.finding, ...this.#answers.map(({ finding }) => finding)];
    const fixes = explanations.flatMap((finding) => finding?.causes.flatMap(({ fixes = [] }) => fixes) ?? []);
    const fix = [explainFix(), ...fixes].find((offered) => offered.label === label);
    if (!fix || !(await this.#applyFix(fix))) return;

    // On a real swarm, answers don't update themselves, so a watch shows when the fix takes effect.
    const answer = this.#answers[this.#frontIndex];
    if (this.#environment.real && answer?.asker && !this.#everywhere) this.#startWatch(answer.question, answer.asker);
  }

  /** Returns true if the swarm may have changed. */
  async #applyFix(fix: Fix): Promise<boolean> {
    const { client, connections } = this.#context;
    const environment = this.#environment;

    if (fix.kind === 'command') {
      const { ID, Spec } = await client.services.inspect(fix.service);
      await environment.run(fix.command, { type: 'service', id: ID, name: Spec.Name });
      return fix.command !== 'showLogs';
    }
    if (fix.kind === 'explain') this.#context.model.faults.holdsBack = false;
    if (fix.kind === 'ask' || fix.kind === 'explain') return false;

    // A connection on the map gets the map's repair, which is tested on a copy and may belong in a stack file.
    const onMap = findFailure((await connections.whenCurrent()).tried, fix.client, fix);
    if (!onMap?.mayBeRepaired || !environment.repair) return fix.kind === 'join' && environment.connect(fix.steps);

    await environment.repair(onMap);
    return true;
  }

  /**
   * Copies a `dig` command. It queries the container's resolver directly if that is exposed on this computer, and
   * otherwise uses `docker exec`.
   */
  async #copyDig(question: Question): Promise<void> {
    const open = (await this.#openResolvers()).find(({ answering }) => answering?.id === question.from);
    if (open) return this.#environment.copy(digCommand(open.address, question));
    const { name, node } = this.#asker(question.from);
    return this.#environment.copy(`docker exec ${quoteIfNeeded(name)} dig ${digArguments(question)}`, node);
  }

  async #openResolvers() {
    return this.#environment.opensResolvers ? this.#context.client.lab.resolvers() : [];
  }

  /** Watches a name, replacing an earlier watch. If the container ends, another task of its service takes over. */
  #startWatch(question: Question, container: string): void {
    this.#unwatch();
    this.#watch = new NameWatch(question, {
      changed: () => this.#refreshSoon(),
      // Each poll lists all containers and, for a real swarm, copies it, so space the polls out.
      rest: (this.#environment.real ? 2_000 : 0) + this.#askers.length / 10,
      findAsker: async () => {
        const options = await this.#options();
        const asker = sameOrSiblingContainer(container, options.directory.askers);
        return asker && { resolver: options.resolver, view: queryContextOf(asker, options) };
      },
    });
    this.#pending.push({ kind: 'show', what: 'watch' });
  }

  #unwatch(): void {
    this.#watch?.stop();
    this.#watch = undefined;
  }

  /** Selects the container that sends DNS queries, with a message for the user if it changed. */
  #chooseAsker(): { readonly selected: string; readonly told?: string } {
    const next = nextQueryContainer(
      (this.#environment.memory.get(askerKey) as LastAsker | undefined) ?? this.#lastAsker,
      this.#askers,
    );
    if (!next) return { selected: '' };
    const before = this.#lastAsker;
    this.#lastAsker = describeAsker(next.id, this.#askers);
    if (before === undefined || before.id === next.id) return { selected: next.id };
    const name = shortName(next.name);
    const isBack = this.#askers.some(({ id }) => id === before.id);
    return {
      selected: next.id,
      told:
        isBack || (before.slot && before.slot === this.#lastAsker.slot)
          ? t('{0} was replaced. DNS queries now come from the new task on {1}.', name, next.node)
          : t(
              '{0} is gone. DNS queries now come from {1} on {2}.',
              shortName(before.name ?? before.slot ?? ''),
              name,
              next.node,
            ),
    };
  }

  async #remember(from: string): Promise<void> {
    this.#lastAsker = describeAsker(from, this.#askers);
    await this.#environment.memory.update(askerKey, this.#lastAsker);
  }

  /** Returns the names that a container's service declares. */
  #declaredBy(container: string): string[] {
    const { model, connections } = this.#context;
    const asker = this.#askers.find(({ id }) => id === container);
    const service = asker && new Directory(model.objects, this.#askers).serviceOf(asker);
    return service ? declaredNames(connections.of(service.Spec.Name)) : [];
  }

  #refreshSoon(): void {
    if (this.#environment.visible) this.#sendStateSoon();
  }

  async #sendState(): Promise<void> {
    const place = this.#environment;
    if (!place.visible) return;
    try {
      await this.#options();
      const last = this.#history[0]?.question ?? { name: 'web', type: 'A' };
      this.#resolvers = (await this.#openResolvers()).map(({ id, container, address, answering }) => ({
        id,
        container: answering ? `${answering.name} · ${answering.node}` : container,
        command: digCommand(address, last),
      }));
    } catch (error) {
      this.#fail(error);
      return;
    }
    const { services, tasks, networks } = this.#context.model.objects;
    const wanted = tasks.values().filter((task) => task.DesiredState === 'running');
    this.#askers = this.#askers.toSorted((a, b) => byName(a.node, b.node) || byName(a.name, b.name));
    const { selected, told } = this.#chooseAsker();
    const standalone = new Set(this.#askers.flatMap(({ name, addresses }) => (addresses ? name : [])));
    const watch = this.#watch;
    this.#follower ??= this.#follow();
    const state: PanelState = {
      kind: 'state',
      askers: this.#askers,
      selected,
      declared: this.#declaredBy(selected),
      names: [...knownNames(services.values(), wanted, networks.values()), ...standalone].slice(0, 5_000),
      start: this.#describeStart(),
      history: this.#answers.map((answer) => ({ ...answer, result: resultText(answer) })),
      halted: this.#halted,
      busy: this.#running !== undefined,
      everywhere: this.#everywhere,
      watch: watch && { question: watch.question, finding: watch.finding, lines: watch.lines },
      real: place.real?.name ?? '',
      readOnly: place.readOnly,
      // Docker 1.9 has no resolver to open.
      opensResolvers: place.opensResolvers && this.#context.model.era !== '1.9',
      resolvers: this.#resolvers,
      strings: pageStrings(),
    };
    this.#hasHeldBack = this.#context.model.faults.holdsBack;
    place.post(this.#hasHeldBack ? withoutCauses(state) : state);
    if (told !== undefined) place.post({ kind: 'told', message: told });
    for (const message of this.#pending.splice(0)) place.post(message);
  }

  #fail(error: unknown): void {
    this.#environment.post({ kind: 'failed', message: engineWords(messageOf(error)) });
  }
}

const plainQuestion = (from: string, name: string): Question => ({ from, name, type: 'A', times: 1, cache: 'none' });

/** Builds a command line for the real `dig`. `address` is `127.0.0.1:PORT`. */
function digCommand(address: string, question: { readonly name: string; readonly type: string }): string {
  const [host, port] = address.split(':');
  return `dig @${host} -p ${port} ${digArguments(question)}`;
}
