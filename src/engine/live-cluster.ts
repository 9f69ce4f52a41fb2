import type { Micros } from '../sim';
import { millisecond } from '../sim';
import type { Say } from './client-ties';
import { ClientTies } from './client-ties';
import type { Cluster } from './cluster';
import type { ClusterConfig } from './config';
import type { OpenRequest } from './desk';
import type { DnsOpener } from './dns/resolvers';
import { Resolvers } from './dns/resolvers';
import { Door } from './door';
import { engineFor } from './engine-for';
import type { EngineRequest, EngineResponse } from './http';
import { behaviour } from './journal/behaviour';
import type { Blobs } from './journal/blobs';
import { MemoryBlobs } from './journal/blobs';
import type { Branches } from './journal/branches';
import { MemoryBranches } from './journal/branches';
import { complete, hasIds, toEntry } from './journal/entries';
import type { JournalSink, KeptLines } from './journal/format';
import { isMade, isRequest, journalVersion } from './journal/format';
import { formerBehaviour } from './journal/former';
import { Journal } from './journal/journal';
import type { Lines } from './journal/lines';
import { beginning, originOf } from './journal/origin';
import { OwnIds } from './journal/own-ids';
import type { Played, PlayerOptions } from './journal/player';
import { Player, sharedTime } from './journal/player';
import { beginningOf, EntryReader, readHead } from './journal/read';
import { StateSaver } from './journal/state-saver';
import type { Keeper, ResetKind } from './lab/keeper';
import type { HostTimers, Pacer } from './pacer';
import type { Chapter } from './past/chapters';
import { chapterAt } from './past/chapters';
import { Memory } from './past/memory';
import { MemoryPast } from './past/memory-past';
import type { Moment } from './past/moment';
import { momentHeader, readMoment } from './past/moment';
import { Past } from './past/past';
import { onlyShows } from './past/questions';
import { Recorder } from './past/recorder';
import { refusal } from './refusal';
import { allRoutes } from './routes';
import { Run } from './run';
import type { Stage } from './stage';

export interface LiveOptions extends PlayerOptions {
  readonly host: HostTimers;
  readonly config: ClusterConfig;
  /** Where the journal is kept; without one it is in memory only. */
  readonly sink?: JournalSink;
  /** Where histories are kept that were left; in memory without it. */
  readonly branches?: Branches;
  /** Virtual seconds a wall second; 0: as fast as it can. */
  readonly speed?: number;
  readonly paused?: boolean;
  /** Opens containers' resolvers on sockets, where there are any. */
  readonly openDns?: DnsOpener;
  /** The wall clock in microseconds since the epoch, for the virtual time at which a reset cluster begins. */
  readonly wallClock?: () => Micros;
  /** Bytes that the program may take for its objects: how much of the past can be shown at once hangs on it. */
  readonly memory?: number;
  /** What happens is remembered from the start, so that whoever looks back need not wait. */
  readonly remembers?: boolean;
  /** So many events of the simulation are a long way to play again: by then a stored state becomes the journal's beginning. */
  readonly longWay?: number;
  /** Hears what is wrong with the journal that it comes back from, before the readable part takes its place; `whole`: nothing can be read. */
  readonly damaged?: (damage: string, whole: boolean) => void | Promise<void>;
  /** Hears when the journal cannot be kept any more (why), and when it can again. Until then nothing can be changed. */
  readonly troubled?: (trouble: Error | undefined) => void;
}

/** So many entries that were played again are a reason to store the state at once. */
const manyPlayed = 100;
/** Events that a usual machine runs in five seconds. */
const usualWay = 1_000_000;

/**
 * A cluster that lives: its time passes, its requests are written down, and it can be brought back from what was
 * written. State is a function of seed, configuration and journal: the same lines give the same bytes.
 */
export class LiveCluster implements Keeper {
  readonly #journal: Journal;
  readonly #options: LiveOptions;
  readonly #blobs: Blobs;
  readonly #stage: Stage;
  readonly #player: Player;
  readonly #saver: StateSaver;
  readonly #ownIds: OwnIds;
  #memory: Memory | undefined;
  readonly branches: Branches;
  readonly resolvers: Resolvers;
  /** Whoever listens for the nodes' engines writes down where. */
  readonly hosts = new Map<string, string>();
  #touches = 0;
  /** Events of the simulation that had run where the journal begins. */
  #begun = 0;
  #run!: Run;
  #past: Past | undefined;
  readonly #ties = new ClientTies((act) => void this.pacer.enter(act));
  /** Requests wait while one cluster takes another's place. */
  #ready: Promise<void> = Promise.resolve();

  private constructor(options: LiveOptions) {
    this.#options = options;
    this.#blobs = options.sink?.blobs ?? new MemoryBlobs();
    this.#stage = { host: options.host, door: new Door(allRoutes()), blobs: this.#blobs };
    this.#player = new Player(options, this.#stage);
    this.branches = options.branches ?? new MemoryBranches();
    this.resolvers = new Resolvers(this, options.openDns);
    this.#journal = new Journal(options.sink, {
      lost: () => void this.#goBack(),
      troubled: (trouble) => options.troubled?.(trouble),
    });
    const { past } = options.sink ?? {};
    this.#memory = past && new Memory(past, () => this.#journal.count, options.host);
    this.#saver = new StateSaver(this.#journal, this.#stage, this.#blobs, {
      ready: () => this.#ownIds.write(),
      stored: async () => {
        await this.#memory?.write();
        await this.#comeNearer();
      },
    });
    this.#ownIds = new OwnIds(this.#journal, options.host);
  }

  /** A new cluster; its journal begins with its configuration. */
  static async create(options: LiveOptions): Promise<LiveCluster> {
    const live = new LiveCluster(options);
    await live.#begin(options.config, options);
    return live;
  }

  /** The cluster that the sink holds, or a new one. Throws ForeignJournal for what isn't ours, and leaves it as it is. */
  static async open(options: LiveOptions): Promise<{ readonly live: LiveCluster; readonly damage?: string }> {
    const kept = await options.sink?.read?.();
    return kept ? LiveCluster.restore(kept, options, kept) : { live: await LiveCluster.create(options) };
  }

  /**
   * The cluster that a journal tells of, as it was when the journal ended. What is damaged is told in `damage`: then
   * the cluster is what could be read, and the sink holds only that. A journal without a head gives a new cluster.
   */
  static async restore(
    lines: Lines,
    options: LiveOptions,
    kept?: KeptLines,
  ): Promise<{ readonly live: LiveCluster; readonly damage?: string }> {
    const live = new LiveCluster(options);
    const played = await live.#player.playReadable(lines, options.config);
    const { header, origin, entries, end, damage, pace } = played;
    if (damage !== undefined) await options.damaged?.(damage, played.lost ?? false);
    const goesOn = kept !== undefined && !played.stale && !kept.foreign;
    if (kept && header.behaviour === formerBehaviour && damage === undefined) await options.sink?.keep?.();
    if (goesOn) live.#journal.goOn(header, origin, entries, end);
    else await live.#journal.replace(header, origin, entries, end, { anew: !(await isThere(lines, options.sink)) });
    await live.#keepSeen(played);
    const { speed = pace?.speed ?? 1, paused = pace?.paused ?? false } = options;
    await live.#install(played.run, { speed, paused }, entries);
    if (goesOn && entries.length === 0 && header.state !== undefined) live.#saver.isStored(played.run);
    live.#past = live.#lookBack(played.recorder);
    // A program that is killed soon each time would have more to play again each time.
    if (goesOn && entries.length >= manyPlayed) live.#saver.tend(played.run);
    return { live, ...(damage !== undefined && { damage }) };
  }

  get cluster(): Cluster {
    return this.#run.cluster;
  }

  get host(): HostTimers {
    return this.#stage.host;
  }

  /** A number that grows with every request that may change something, with what its client says later, and with each new cluster. */
  get touches(): number {
    return this.#touches;
  }

  get pacer(): Pacer {
    return this.#run.pacer;
  }

  /** The journal since this run's beginning: a head and one line an entry. */
  get journal(): readonly string[] {
    const { now } = this.cluster.sim;
    const passed = now - this.#journal.written >= millisecond;
    return [...this.#journal.lines, ...(passed ? [JSON.stringify({ t: now })] : [])];
  }

  get blobs(): Blobs {
    return this.#blobs;
  }

  get whole(): Lines {
    return this.#journal.whole(this.cluster.sim.now);
  }

  /** Why nothing can be changed at present: the journal cannot be kept. */
  get trouble(): Error | undefined {
    return this.#journal.trouble;
  }

  /** What was: made when it is first asked for, and forgotten when nobody has asked for a while. */
  get past(): Past {
    this.#past ??= this.#lookBack();
    return this.#past;
  }

  #lookBack(recorder?: Recorder): Past {
    const { lines, origin } = this.#journal;
    if (recorder) recorder.entries = () => origin.entries + lines.length - 1;
    return new Past({
      config: this.cluster.config,
      stage: this.#stage,
      origin,
      lines,
      keeper: this,
      now: () => this.cluster.sim.now,
      ...(this.#memory && { recall: () => this.#recall(), earlier: (t) => this.#earlier(t) }),
      size: () => sizeOf(this.cluster),
      memory: this.#options.memory,
      recorder,
    });
  }

  async #earlier(t: Micros): Promise<Chapter | string> {
    return chapterAt(t, (await this.#options.sink?.past?.chapters()) ?? [], this.#blobs);
  }

  async #recall(): Promise<Recorder | undefined> {
    const recorder = await this.#memory?.recall(this.#stage.door);
    if (recorder) recorder.entries = () => this.#journal.count;
    return recorder;
  }

  /** Handles a request to a node's engine at the present virtual time. Rejects with EngineUnreachable. */
  async request(node: string, request: EngineRequest): Promise<EngineResponse> {
    for (;;) {
      await this.#ready;
      const at = request.headers?.[momentHeader];
      if (at !== undefined) return this.#look(at, node, request);
      const shows = onlyShows(request);
      // Where somebody moves the clock, it goes on although it is paused.
      const still = shows && this.pacer.paused && !this.#options.paused;
      const enter = () => this.#enter(node, still ? { ...request, still } : request);
      const { answer } = await (shows ? this.pacer.ask(enter) : this.pacer.enter(enter));
      if (answer) return answer;
      // First it has to be again what the journal tells.
      await this.#ready;
      try {
        await this.#journal.settle();
      } catch (error) {
        return unkept(error);
      }
    }
  }

  /** A question about an earlier moment. */
  async #look(at: string, node: string, request: EngineRequest): Promise<EngineResponse> {
    const moment = readMoment(at);
    if (!moment)
      return refusal(400, `${momentHeader} must be an RFC 3339 time, and may have a number of entries after it`);
    return this.past.request(moment, node, { ...request, still: true });
  }

  /** Without an answer the request was not handled: it changes something, and the journal takes no line. */
  #enter(node: string, request: EngineRequest): { readonly answer?: EngineResponse | Promise<EngineResponse> } {
    const { cluster, desk } = this.#run;
    const engine = engineFor(cluster, node, request);
    const handling = this.#stage.door.open(engine, request);
    if (!handling.writes) return { answer: this.#ties.show(handling.begin(request)) };
    if (this.#journal.trouble) return {};
    this.#touches++;
    const entry = toEntry(cluster.sim.now, node, request);
    const write = this.#journal.begin(entry);
    const told = this.#past?.witness(entry);
    const noted = this.#memory?.request(entry);
    const begun = desk.begin(node, request);
    const { number, response } = begun;
    const safe = write(complete(entry, request, begun, this.#blobs));
    told?.(response);
    noted?.(response);
    const tie = this.#ties.listen(request, this.#sayer(number));
    const kept = Promise.all([response, safe, begun.atOnce ?? this.#noteLate(begun)]);
    return { answer: kept.then(([answer]) => tie(answer), unkept) };
  }

  /** A request that waited gave its IDs out later: they are written down before it is answered. */
  async #noteLate({ number, response, made }: OpenRequest): Promise<void> {
    const run = this.#run;
    const before = JSON.stringify(made);
    await response;
    if (run !== this.#run || !hasIds(made) || JSON.stringify(made) === before) return;
    await this.#journal.append({ t: run.cluster.sim.now, of: number, ids: made });
  }

  /** What the client says later enters like a request, and is written down like one. */
  #sayer(number: number): Say {
    const run = this.#run;
    return (what, hold) =>
      void run.pacer.enter(() => {
        if (run !== this.#run || !run.desk.line(number)) return;
        this.#touches++;
        const entry = { t: run.cluster.sim.now, of: number, ...what };
        const keep = () => this.#saver.keepInput(run, number, () => run === this.#run);
        // Where it cannot be kept, the cluster goes back to a time before it, and the connection ends.
        const kept = this.#journal
          .append(entry)
          .then(keep)
          .catch(() => {});
        if (this.#options.sink) hold(kept);
        run.deliver(entry);
      });
  }

  /** Changes speed or pause; the journal keeps it, so that a restored cluster goes on alike. */
  async setClock(change: { readonly speed?: number; readonly paused?: boolean }): Promise<void> {
    this.pacer.set(change);
    const { speed, paused } = this.pacer;
    // How fast time goes is no part of the state: where that cannot be written, it is so all the same.
    await this.#journal.append({ t: this.cluster.sim.now, speed, paused }).catch(() => {});
  }

  /** Starts over with factory-new engines of the same configuration. */
  reset(kind: ResetKind): Promise<void> {
    return this.#alone(async () => {
      const config = this.cluster.config;
      const nodes = typeof config.nodes === 'number' ? config.nodes : config.nodes.length;
      const init = kind === 'none' ? 0 : kind === 'swarm1' ? 1 : nodes;
      const managers = kind === 'managers3' ? nodes : 1;
      const start = this.#options.wallClock?.() ?? config.start;
      const pace = this.#pace();
      this.#retire('the cluster was reset');
      await this.#begin({ ...config, init, managers, start }, pace);
    });
  }

  /**
   * Puts the cluster of another journal in this one's place. Throws the damage as an error, and changes nothing then.
   * With `keep` the history so far is kept among `branches`; gives its ID there.
   */
  async load(lines: Lines, options: { readonly keep?: boolean } = {}): Promise<string | undefined> {
    let id: string | undefined;
    await this.#alone(async () => {
      const played = await this.#player.play(lines);
      const from = sharedTime(this.#journal.lines.slice(1), played.entries);
      if (options.keep) id = await this.branches.keep(this.whole, { from, until: this.cluster.sim.now });
      await this.#change(played, 'another journal was loaded');
    });
    return id;
  }

  /** Goes back to a moment: everything after it is forgotten. */
  rewind(to: Moment): Promise<void> {
    return this.#alone(() => this.#return(to, 'the cluster was rewound'));
  }

  /** Goes back to a moment and on from there; the history so far is kept among `branches`. Gives its ID there. */
  async fork(to: Moment): Promise<string> {
    let id = '';
    await this.#alone(async () => {
      id = await this.branches.keep(this.whole, { from: to.t, until: this.cluster.sim.now });
      await this.#return(to, 'the cluster goes on from an earlier moment');
    });
    return id;
  }

  /** Returns to a history that was left; the present one takes its place among `branches`. */
  async switchTo(branch: string): Promise<void> {
    await this.load(await this.branches.read(branch), { keep: true });
    await this.branches.remove(branch);
  }

  /**
   * Does what further lines of a journal tell that another program keeps. Throws when they do not go on from here: then
   * it is to be loaded anew.
   */
  follow(lines: readonly string[]): Promise<void> {
    return this.#alone(async () => {
      const reader = new EntryReader(1);
      if (!lines.every((line) => reader.take(line))) throw new Error(reader.damage);
      if (reader.entries.some(({ t }) => t < this.cluster.sim.now))
        throw new Error('the journal does not go on from here');
      this.#touches++;
      const { given } = this.cluster.sim.random;
      for (const entry of reader.entries) if (isMade(entry)) given.remember(entry.made);
      for (const entry of reader.entries) {
        await this.pacer.advanceTo(entry.t);
        await this.#journal.append(entry);
        const heard = isRequest(entry) ? [this.#past?.witness(entry), this.#memory?.request(entry)] : [];
        await this.#run.again(entry, (answer) => {
          for (const tell of heard) tell?.(answer);
        });
      }
    });
  }

  /** Writes down how far virtual time has come, if it has moved since the last line. Now and then it stores the state, too. */
  async checkpoint(): Promise<void> {
    // While nothing happens, the cluster's own clock stands at the last event.
    await this.pacer.enter(() => {});
    this.#saver.tend(this.#run);
    await this.#noteTime();
  }

  /** Stores the state now, in place of the journal so far. */
  store(): Promise<void> {
    return this.#saver.store(this.#run);
  }

  async #noteTime(): Promise<void> {
    const { now } = this.cluster.sim;
    if (this.trouble || now - this.#journal.written < millisecond) return;
    // What hinders it is told as trouble.
    await this.#journal.append({ t: now }).catch(() => {});
  }

  /** Goes on without keeping the journal anywhere. */
  release(): Promise<void> {
    return this.#journal.release();
  }

  /** Tries again to keep the journal; rejects when that is still not possible. */
  async settle(): Promise<void> {
    await this.#ready;
    await this.#journal.settle();
  }

  /** Stops time, writes down how far it came, and lets the sink go. */
  async close(): Promise<void> {
    await this.resolvers.closeAll();
    const stop = () => this.pacer.close();
    // A large cluster that was just opened has nothing new: its machines need not come first.
    await (this.pacer.isBehind ? this.pacer.ask(stop) : this.pacer.enter(stop));
    this.#past?.close();
    this.#ownIds.stop();
    await this.#noteTime();
    await this.#saver.sayGoodbye(this.#run);
    await this.#memory?.stop();
    await this.#journal.release();
  }

  #alone(act: () => Promise<void>): Promise<void> {
    const result = this.#ready.then(act);
    this.#ready = result.catch(() => {});
    return result;
  }

  #pace(): { readonly speed: number; readonly paused: boolean } {
    const { speed, paused } = this.pacer;
    return { speed, paused };
  }

  #retire(why: string): void {
    this.#ownIds.stop();
    this.pacer.close();
    this.#run.desk.abandon(why);
    this.#ties.end();
    this.#past?.close();
    this.#past = undefined;
  }

  /** Lines were lost that changed something: the cluster is again what the journal tells. */
  #goBack(): Promise<void> {
    return this.#alone(async () => {
      const { now } = this.cluster.sim;
      const pace = this.#pace();
      const lines = this.#journal.cutBack();
      this.#retire(unkeptText(this.trouble));
      const { run } = await this.#player.repeat(this.#journal.origin, lines, now);
      await this.#install(run, pace);
    });
  }

  async #return(to: Moment, why: string): Promise<void> {
    const { config } = this.cluster;
    const pace = this.#pace();
    const t = Math.max(to.t, config.start);
    // A cluster that was looked at there goes on; else one is brought there.
    const { run, entries, remember, chapter } = await this.past.take({ ...to, t });
    const { lines, header, origin } = chapter ?? this.#journal;
    this.#retire(why);
    const kept = [...lines.slice(1, entries - origin.entries + 1), JSON.stringify({ t })];
    await this.#journal.replace(header, origin, kept, t);
    if (chapter && !this.trouble) await this.#readFromSink(kept, t);
    this.#past = this.#lookBack(remember());
    await this.#install(run, pace);
  }

  /** The journal's beginning came from a file of the past, which may go: from now on it is read where the journal is kept. */
  async #readFromSink(entries: readonly string[], written: Micros): Promise<void> {
    const there = await this.#options.sink?.read?.();
    const { header } = this.#journal;
    if (there) this.#journal.goOn(header, originOf(header, there, this.#blobs), entries, written);
  }

  async #begin(config: ClusterConfig, pace: { readonly speed?: number; readonly paused?: boolean }): Promise<void> {
    const origin = beginning(config);
    await this.#journal.replace({ swarmscope: journalVersion, behaviour, config }, origin, [], config.start, {
      anew: true,
    });
    await this.#install(new Run(await origin.make(async () => {}), this.#stage), {
      speed: pace.speed ?? 1,
      paused: pace.paused ?? false,
    });
    if (this.#options.remembers) this.#past = this.#lookBack(new Recorder(this.cluster, this.#stage.door, () => 0));
  }

  /**
   * Makes the stored state the journal's beginning once the way from the last one is long: so who goes back, or looks at an earlier
   * moment, needs not wait for all that happened since the program began.
   */
  async #comeNearer(): Promise<void> {
    const { executed } = this.cluster.sim;
    const { sink, longWay = usualWay } = this.#options;
    if (executed - this.#begun < longWay || this.#past?.isNeeded) return;
    const there = await sink?.read?.();
    if (!there) return;
    const [first, second] = await beginningOf(there);
    const { header } = readHead(first, second);
    if (!header || !this.#journal.shorten(header, originOf(header, there, this.#blobs))) return;
    this.#begun = executed;
    this.#past?.close();
    this.#past = undefined;
  }

  /** What happened before a journal of an earlier format was translated stays visible. */
  async #keepSeen({ seen = [] }: Played): Promise<void> {
    let past = this.#options.sink?.past;
    if (!past) {
      void this.#memory?.stop();
      past = seen.length > 0 ? new MemoryPast() : undefined;
      this.#memory = past && new Memory(past, () => this.#journal.count, this.#stage.host);
    }
    for (const lines of seen) await past?.note(lines, true);
  }

  async #change(played: Played, why: string): Promise<void> {
    const { run, header, origin, entries, end, recorder } = played;
    const pace = this.#pace();
    this.#retire(why);
    await this.#journal.replace(header, origin, entries, end, { anew: true });
    await this.#keepSeen(played);
    await this.#install(run, pace);
    this.#past = this.#lookBack(recorder);
  }

  /** From here on this is the cluster. The clients of its past are gone. */
  async #install(
    run: Run,
    pace: { readonly speed: number; readonly paused: boolean },
    played: readonly string[] = [],
  ): Promise<void> {
    this.#touches++;
    this.#run = run;
    this.#begun = 0;
    this.#ownIds.follow(run);
    this.#memory?.follow(run, played, this.#journal.origin.entries);
    run.cluster.keeper = this;
    const { listening } = run.desk;
    const end = (): void => {
      for (const of of listening) {
        const entry = { t: run.cluster.sim.now, of, gone: true } as const;
        this.#journal.append(entry).catch(() => {});
        run.deliver(entry);
      }
    };
    if (listening.length > 0) await run.pacer.enter(end);
    run.pacer.set(pace);
    run.pacer.start();
    // A large cluster is there before all of its machines are, and before its clock is where it was.
    const { engines, sim } = run.cluster;
    if (engines.some(({ asleep }) => asleep)) run.pacer.returnTo(Math.max(sim.now, this.#journal.written));
  }
}

/** Whether a sink holds the journal that these lines are of. */
async function isThere(lines: Lines, sink: JournalSink | undefined): Promise<boolean> {
  const there = await sink?.read?.();
  return there !== undefined && (await beginningOf(there))[0] === (await beginningOf(lines))[0];
}

/** About how many objects a cluster has. */
function sizeOf(cluster: Cluster): number {
  const swarm = cluster.engines.find(({ membership }) => membership)?.membership?.swarm;
  return (swarm?.store.count('task') ?? 0) + 5 * cluster.engines.length;
}

function unkeptText(error: unknown): string {
  return `the journal of the swarm cannot be written, so nothing was changed: ${error instanceof Error ? error.message : error}`;
}

const unkept = (error: unknown): EngineResponse => refusal(500, unkeptText(error));
