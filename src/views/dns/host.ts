import { t } from '../model/l10n';
import type { RowObject } from '../model/rows';
import { byName } from '../model/rows';
import type { Shown } from '../shown';
import type { Asked, AskOptions, Resolver } from './asking';
import { askDns, askEveryNode, askEveryService, viewpointOf } from './asking';
import type { LastAsker } from './model/asker';
import { describeAsker, successorOf } from './model/asker';
import { ClientCaches } from './model/client-cache';
import { digArguments, questionName } from './model/dig';
import { Directory } from './model/directory';
import { knownNames, shortName } from './model/names';
import type { Answer, Asker, Everywhere, FromPage, OpenResolver, Question, ToPage } from './protocol';
import type { RealSwarm } from './real';
import { compared, expectedResolver } from './real';
import { pageStrings } from './strings';
import { NameWatch } from './watch';

const historyKey = 'swarmscope.dns.history';
const askerKey = 'swarmscope.dns.asker';
const historyLength = 50;

/** The place in which the panel stands: the editor or the site. */
export interface DnsPlace {
  readonly visible: boolean;
  readonly readOnly: boolean;
  readonly opensResolvers: boolean;
  readonly memory: { get(key: string): unknown; update(key: string, value: unknown): unknown };
  /** Set while a real swarm is shown. */
  readonly real?: RealSwarm;
  /** Opens the cluster if it isn't open yet. */
  start(): Promise<void>;
  post(message: ToPage): void;
  /** Hands a command to the user, for a terminal of that node. */
  copy(command: string, node?: string): Promise<void>;
  /** Puts a service on a network. False when the user declines. */
  connect(service: RowObject, network: RowObject): Promise<boolean>;
  run(command: string, service: RowObject): Promise<unknown>;
}

/** The DNS panel behind its page: it asks, keeps the history and watches a name. */
export class DnsHost {
  readonly #shown: Pick<Shown, 'client' | 'model'>;
  readonly #place: DnsPlace;
  readonly #caches = new ClientCaches();
  #history: readonly Answer[];
  #askers: readonly Asker[] = [];
  /** The container that the page asks from. */
  #asking: LastAsker | undefined;
  #running: AbortController | undefined;
  #refresh: ReturnType<typeof setTimeout> | undefined;
  #everywhere: Everywhere | undefined;
  #watch: NameWatch | undefined;
  #resolvers: readonly OpenResolver[] = [];
  /** Messages that need the next state before them. */
  #pending: ToPage[] = [];

  constructor(shown: Pick<Shown, 'client' | 'model'>, place: DnsPlace) {
    this.#shown = shown;
    this.#place = place;
    this.#history = (place.memory.get(historyKey) as Answer[] | undefined) ?? [];
  }

  /** The cluster has changed; `path` is that of a request to the simulation itself. */
  changed(path = ''): void {
    // No client remembers an answer of another history.
    if (/^\/lab\/(reset|rewind|journal|fork|branches|moment)/.test(path)) this.#caches.clear();
    this.#watch?.touch();
    this.#refreshSoon();
  }

  /** Ends all work on the cluster, before another one is shown. */
  leave(): void {
    clearTimeout(this.#refresh);
    this.#refresh = undefined;
    this.#running?.abort();
    this.#unwatch();
    this.#everywhere = undefined;
    this.#asking = undefined;
  }

  /** Fills the form as far as given. */
  async fill(form: { readonly from?: string; readonly name?: string }): Promise<void> {
    // A row names its task by the container, and a real swarm's tasks ask by their own IDs.
    const tasks = this.#place.real && form.from ? this.#shown.model.objects.tasks.values() : [];
    const task = tasks.find(({ Status }) => Status.ContainerStatus?.ContainerID === form.from);
    this.#pending.push({ kind: 'fill', ...form, from: task?.ID ?? form.from });
    await this.#sendState();
  }

  /** Asks and shows the answer. Throws what the engine refuses. */
  async ask(question: Question): Promise<Asked> {
    const answer = await this.#ask(question, await this.#options());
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
    const { lab } = this.#shown.client;
    switch (message.kind) {
      case 'ready':
        return undefined;
      case 'select':
        return this.#remember(message.from);
      case 'cancel':
        return this.#running?.abort();
      case 'clear':
        this.#everywhere = undefined;
        this.#caches.clear();
        return this.#keep([]);
      case 'ask':
        await this.#remember(message.question.from);
        return this.#busy((options) => this.#ask(message.question, options));
      case 'askForReal':
        return this.#busy((options) => this.#askForReal(message.question, options));
      case 'everyNode':
      case 'everyService':
        return this.#busy(async (options) => {
          const { kind, question } = message;
          this.#everywhere = await (kind === 'everyNode'
            ? askEveryNode(question, this.#asker(question.from), options)
            : askEveryService(question, options));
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
        return this.#place.post({
          kind: 'told',
          message: digCommand(address, { ...message.question, name: name || 'web' }),
        });
      }
      case 'closeResolver':
        return lab.closeResolver(message.id);
      case 'copyResolver': {
        const open = this.#resolvers.find(({ id }) => id === message.id);
        return open && this.#place.copy(open.command);
      }
    }
  }

  /** Does one piece of work at a time, with progress and a way to cancel it. */
  async #busy(work: (options: AskOptions) => Promise<unknown>): Promise<void> {
    this.#running?.abort();
    const running = new AbortController();
    this.#running = running;
    const progress = (done: number, of: number) => this.#place.post({ kind: 'busy', done, of });
    progress(0, 1);
    try {
      await work({ ...(await this.#options(running.signal)), progress });
    } catch (error) {
      if (error !== running.signal.reason) throw error;
    } finally {
      if (this.#running === running) this.#running = undefined;
    }
  }

  /** Lists the containers again, for the next question. */
  async #options(signal?: AbortSignal): Promise<AskOptions> {
    await this.#place.start();
    const { real } = this.#place;
    const resolver: Resolver = real ? expectedResolver(real, this.#shown.model, signal) : this.#shown.client.lab;
    this.#askers = (await resolver.containers())
      .filter(({ state }) => state === 'running')
      .map(({ id, name, node, networks }) => ({ id, name, node, networks }));
    return { resolver, signal, directory: new Directory(this.#shown.model.objects, this.#askers) };
  }

  /** A container by its ID, the start of that, its name, its task's ID, `service.slot` or its service. */
  #asker(from: string): Asker {
    if (from === '')
      throw new Error(t('No container is running. Create a service, or start a container with docker run.'));
    const found =
      this.#askers.find(({ id, name }) => id === from || name === from || name.endsWith(`.${from}`)) ??
      this.#askers.filter(({ name }) => name.startsWith(`${from}.`)).sort((a, b) => byName(a.name, b.name))[0] ??
      this.#askers.find(({ id }) => id.startsWith(from));
    if (!found) throw new Error(`No such container: ${from}`);
    return found;
  }

  async #ask(
    question: Question,
    options: AskOptions,
    real?: (answer: Asked) => Promise<Answer['real']>,
  ): Promise<Asked> {
    const asker = this.#asker(question.from);
    const once = options.resolver.real !== undefined && ({ times: 1, cache: 'none' } as const);
    const answer = await askDns({ ...question, from: asker.id, ...once }, asker, this.#caches, options);
    const { replies: _, ...kept } = { ...answer, real: await real?.(answer) };
    await this.#keep([kept, ...this.#history].slice(0, historyLength));
    this.#everywhere = undefined;
    this.#pending.push({ kind: 'show', what: 'answer' });
    return answer;
  }

  async #askForReal(question: Question, options: AskOptions): Promise<void> {
    const { real, readOnly } = this.#place;
    if (!real) return;
    if (readOnly) throw new Error(t('This swarm is read only.'));
    const asker = this.#asker(question.from);
    const { name, type } = question;
    const got = await real.ask({ task: asker.id, name: questionName(name, type), type }, options.signal);
    if (got) await this.#ask(question, options, (answer) => compared(answer, got, viewpointOf(asker, options)));
  }

  async #keep(history: readonly Answer[]): Promise<void> {
    this.#history = history;
    await this.#place.memory.update(historyKey, history);
  }

  /** The answers of the current cluster. */
  get #answers(): Answer[] {
    return this.#history.filter(({ expectedOn }) => expectedOn === this.#place.real?.name);
  }

  async #fix(label: string): Promise<void> {
    const [watch, table] = [this.#watch, this.#everywhere];
    const offers = [
      ...(table?.answers.map((row) => ({ ...row, question: table.question })) ?? []),
      ...(watch ? [{ question: watch.question, finding: watch.finding, asker: undefined }] : []),
      ...this.#answers,
    ].flatMap(({ finding, question, asker }) =>
      (finding?.causes ?? []).flatMap(({ fixes = [] }) => fixes.map((fix) => ({ fix, question, asker }))),
    );
    const offer = offers.find(({ fix }) => fix.label === label);
    if (!offer || offer.fix.kind === 'ask') return;
    const { fix, question, asker } = offer;
    const directory = new Directory(this.#shown.model.objects, this.#askers);
    const found = await this.#shown.client.services.inspect(fix.service);
    const service: RowObject = { type: 'service', id: found.ID, name: found.Spec.Name };
    if (fix.kind === 'command') {
      await this.#place.run(fix.command, service);
      if (fix.command === 'showLogs') return;
    } else if (!directory.memberships(found).some(({ network }) => network.Id === fix.network)) {
      const { Id, Name } = await this.#shown.client.networks.inspect(fix.network);
      if (!(await this.#place.connect(service, { type: 'network', id: Id, name: Name }))) return;
    }
    // The user sees the name appear as the fix takes effect.
    if (asker !== undefined) this.#startWatch(question, asker);
  }

  /** For a terminal: of the resolver that is open to this machine, or by way of the container. */
  async #copyDig(question: Question): Promise<void> {
    const open = (await this.#openResolvers()).find(({ answering }) => answering?.id === question.from);
    if (open) return this.#place.copy(digCommand(open.address, question));
    const { name, node } = this.#asker(question.from);
    return this.#place.copy(`docker exec ${name} dig ${digArguments(question)}`, node);
  }

  async #openResolvers() {
    return this.#place.opensResolvers ? this.#shown.client.lab.resolvers() : [];
  }

  /** Watches a name in place of an earlier one. When the container ends, another task of its service goes on asking. */
  #startWatch(question: Question, container: string): void {
    this.#unwatch();
    const first = this.#askers.find(({ name }) => name === container) ?? {
      id: '',
      name: container,
      node: '',
      networks: [],
    };
    const last = describeAsker(first.id, [first]);
    this.#watch = new NameWatch(question, {
      changed: () => this.#refreshSoon(),
      // Each look lists all containers, and copies a real swarm.
      rest: (this.#place.real ? 2_000 : 0) + this.#askers.length / 10,
      look: async () => {
        const options = await this.#options();
        const own = this.#askers.filter(({ name }) => name === container || name.startsWith(`${last.service}.`));
        const asker = successorOf(last, own);
        return asker && { resolver: options.resolver, view: viewpointOf(asker, options) };
      },
    });
    this.#pending.push({ kind: 'show', what: 'watch' });
  }

  #unwatch(): void {
    this.#watch?.stop();
    this.#watch = undefined;
  }

  /** The container that asks, and a message when that is another one than before. */
  #choose(): { readonly selected: string; readonly told?: string } {
    const next = successorOf((this.#place.memory.get(askerKey) as LastAsker | undefined) ?? this.#asking, this.#askers);
    if (!next) return { selected: '' };
    const before = this.#asking;
    this.#asking = describeAsker(next.id, this.#askers);
    if (before === undefined || before.id === next.id) return { selected: next.id };
    const name = shortName(next.name);
    const isBack = this.#askers.some(({ id }) => id === before.id);
    return {
      selected: next.id,
      told:
        isBack || (before.slot && before.slot === this.#asking.slot)
          ? t('{0} was replaced. You now ask from the new one on {1}.', name, next.node)
          : t(
              '{0} is gone. You now ask from {1} on {2}.',
              shortName(before.name ?? before.slot ?? ''),
              name,
              next.node,
            ),
    };
  }

  async #remember(from: string): Promise<void> {
    this.#asking = describeAsker(from, this.#askers);
    await this.#place.memory.update(askerKey, this.#asking);
  }

  #refreshSoon(): void {
    if (!this.#place.visible) return;
    this.#refresh ??= setTimeout(() => {
      this.#refresh = undefined;
      void this.#sendState();
    }, 250);
  }

  async #sendState(): Promise<void> {
    const place = this.#place;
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
    const { services, tasks, networks } = this.#shown.model.objects;
    const wanted = tasks.values().filter((task) => task.DesiredState === 'running');
    this.#askers = this.#askers.toSorted((a, b) => byName(a.node, b.node) || byName(a.name, b.name));
    const { selected, told } = this.#choose();
    const watch = this.#watch;
    place.post({
      kind: 'state',
      askers: this.#askers,
      selected,
      names: knownNames(services.values(), wanted, networks.values()).slice(0, 5_000),
      history: this.#answers,
      busy: this.#running !== undefined,
      everywhere: this.#everywhere,
      watch: watch && { question: watch.question, finding: watch.finding, lines: watch.lines },
      real: place.real?.name ?? '',
      readOnly: place.readOnly,
      opensResolvers: place.opensResolvers,
      resolvers: this.#resolvers,
      strings: pageStrings(),
    });
    if (told !== undefined) place.post({ kind: 'told', message: told });
    for (const message of this.#pending.splice(0)) place.post(message);
  }

  #fail(error: unknown): void {
    this.#place.post({ kind: 'failed', message: error instanceof Error ? error.message : String(error) });
  }
}

/** A command line for real dig on this machine: `address` is `127.0.0.1:PORT`. */
function digCommand(address: string, question: { readonly name: string; readonly type: string }): string {
  const [host, port] = address.split(':');
  return `dig @${host} -p ${port} ${digArguments(question)}`;
}
