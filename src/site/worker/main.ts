/** The site's web worker. It runs the simulated swarm, its shells, the views' hosts and the lessons. */
import type { FrozenModule } from '../../simulation/engine/listeners/former/frozen';
import { frozenModuleLoader } from '../../simulation/engine/listeners/former/frozen';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { LibraryFactory } from '../../simulation/unix/library/library';
import { provideShellLibrary } from '../../simulation/unix/library/library';
import { tryLiveConnections } from '../../views/connections/live-trial';
import { fillMessagePlaceholders, t, useTranslator } from '../../views/model/l10n';
import { Session } from '../../views/session';
import { toFile } from '../../views/sharing/file';
import type { ViewContext } from '../../views/view-context';
import { createViewContext } from '../../views/view-context';
import { toLink } from '../link';
import type { FromWorker, KeptTab, Replacement, ToWorker } from '../protocol';
import { siteStrings } from '../strings';
import type { ActionCommand } from './action-commands';
import { demoCommand } from './action-commands';
import { openCluster } from './cluster';
import { Lessons } from './lessons';
import { TabSaver } from './tab-saver';
import type { TargetSwarm } from './target';
import { readTarget } from './target';
import { Terminals } from './terminals';
import { ViewHosts } from './view-hosts';

/** The part of the worker's global scope that is used here. */
declare const self: {
  onmessage: ((event: { readonly data: ToWorker }) => void) | null;
  postMessage(message: FromWorker): void;
  importScripts(file: string): void;
  /** Set by loading `just-bash.js`. */
  shellLibrary?: LibraryFactory;
  /** The source of the language interpreters, set by loading `interpreters.js`. */
  interpreters?: string;
  formerProgram?: FrozenModule;
};

/** The release's version, inserted by the build. */
declare const SWARMSCOPE_VERSION: string;

/** The format of `content.json`, which the build writes. */
interface Content {
  readonly lessons: Readonly<Record<string, string>>;
  /** The files of the user's home folder, by relative path. */
  readonly files: Readonly<Record<string, string>>;
}

interface Translation {
  readonly strings: Readonly<Record<string, string>>;
  readonly lessons: Content['lessons'];
}

const post = (message: FromWorker): void => self.postMessage(message);
const failed = (error: unknown): void =>
  post({ kind: 'told', message: error instanceof Error ? error.message : String(error) });

frozenModuleLoader.load = () => {
  self.importScripts('format-1.js');
  return self.formerProgram!;
};

provideShellLibrary(() => {
  self.importScripts('just-bash.js');
  // The interpreters load on demand, since few swarms need them.
  return Object.assign(self.shellLibrary!, {
    interpreters() {
      self.importScripts('interpreters.js');
      return self.interpreters!;
    },
  });
});

async function fetchJson<T>(file: string): Promise<T> {
  return (await (await fetch(file)).json()) as T;
}

class Site {
  readonly #session: Session;
  readonly #context: ViewContext;
  readonly #views: ViewHosts;
  readonly #terminals: Terminals;
  readonly #lessons: Lessons;
  readonly #saver: TabSaver;
  #nodes = '';
  /** Resolves when the example is deployed. */
  #example: Promise<void> | undefined;
  /** Resolves when the last change of the lesson is over. */
  #switching: Promise<void> = Promise.resolve();

  constructor({ lessons, files }: Content, kept: KeptTab) {
    const saver = new TabSaver(kept, {
      session: () => session,
      lesson: () => this.#lessons.state,
      rest: () => ({ ...this.#lessons.standing, ...this.#terminals.keepFiles() }),
      keep: (kept) => post({ kind: 'keep', kept }),
    });
    const journaled = () => saver.noteChange();
    const session: Session = new Session(
      () => openCluster({ branches: saver.branches, journaled }),
      () => openCluster({ config: this.#lessons.cluster, journaled }),
    );
    this.#saver = saver;
    this.#session = session;
    this.#context = createViewContext(
      session,
      (path) => this.#views.changed(path),
      (trial) => tryLiveConnections(trial, nodeTimers),
    );
    this.#terminals = new Terminals({
      session,
      files: new Map(Object.entries(files)),
      kept: kept.files,
      write(node, text) {
        post({ kind: 'output', node, text });
        saver.noteTime();
      },
      beforePrompt: () => saver.save(),
    });
    this.#lessons = new Lessons({
      session,
      context: this.#context,
      texts: lessons,
      kept,
      runUnseen: (commands) => this.#terminals.runUnseen(commands),
      post: (message) => {
        post(message);
        saver.noteChange();
      },
      switched: () => this.#views.changed('/lab/reset'),
    });
    this.#views = new ViewHosts({
      shown: this.#context,
      isInLesson: () => session.isInLesson,
      type: (actionCommand) => this.#type(actionCommand),
      save: (name, type, data) => post({ kind: 'save', name, type, data }),
      share: () => void this.#share().catch(failed),
      askToForget: (question) => post({ kind: 'confirm', question, yes: { kind: 'forget histories' } }),
      failed,
    });
    this.#context.model.onDidChange(() => {
      this.#postNodes().catch(failed);
      saver.noteTime();
    });
    this.#context.travel.onDidChange(() => this.#postWayBack().catch(failed));
    post({ kind: 'strings', strings: siteStrings() });
    this.#lessons.postCourse();
  }

  /** Brings back what the tab has kept, and only then follows a new link, so that there is a way back. */
  async begin(link: string, { journal, lesson }: KeptTab): Promise<void> {
    try {
      await this.#context.model.start();
      if (journal === undefined) return await this.#beginNewTab(link);

      await this.#context.client.lab.loadJournal(journal);
      if (lesson) await this.#lessons.start(lesson.id);
    } finally {
      this.#saver.start();
    }

    await this.#postWayBack();
    await this.#replace({ kind: 'follow', link });
  }

  async #beginNewTab(link: string): Promise<void> {
    const { client, travel } = this.#context;
    const target = await readTarget({ kind: 'follow', link });
    if (!target) {
      this.#example = this.#runExample().catch(failed);
      return this.#example;
    }

    if ('lesson' in target) {
      this.#saver.start();
      return this.#showLesson(target.lesson);
    }

    await client.lab.loadJournal(target.journal);
    if (target.moment !== undefined) await travel.goTo(target.moment);
  }

  /**
   * Deploys the example stack in the terminal, fast-forwards through the image pulls, and looks up its web app in the
   * DNS panel.
   */
  async #runExample(): Promise<void> {
    const { client, model } = this.#context;
    await (await this.#terminals.first).run('docker stack deploy -d -c examples/demo.yml demo');
    await client.lab.step({ milliseconds: 60_000 });
    await client.lab.setClock({ paused: false });
    await model.refresh();
    await this.#views.dns.open({ service: 'go-demo' });
  }

  /** Continues or starts a lesson, or leaves the current one. */
  #showLesson(id: string | undefined, isAnew = false): Promise<void> {
    const switched = this.#switching.then(async () => {
      this.#terminals.endCommands();
      await this.#saver.save();
      await (id === undefined ? this.#lessons.leave() : this.#lessons.start(id, isAnew));
      await this.#saver.save();
      await this.#postWayBack();
    });
    this.#switching = switched.catch(() => {});
    return switched;
  }

  async handleMessage(message: ToWorker): Promise<void> {
    if (message.kind !== 'picture' && message.kind !== 'terminal') await this.#example;
    switch (message.kind) {
      case 'picture':
        this.#views.open(message.picture, message.port);
        break;
      case 'terminal':
        this.#terminals.open(message.node, message.size);
        break;
      case 'keys':
        this.#terminals.type(message.node, message.text);
        break;
      case 'command':
        this.#terminals.command(message.node, message.text, message.enter);
        break;
      case 'try':
        if (message.what !== 'list') this.#views.showNodes();
        this.#type(demoCommand(message.what, this.#context.model.objects));
        break;
      case 'share':
        await this.#share();
        break;
      case 'open':
      case 'follow':
      case 'start over':
        await this.#replace(message);
        break;
      case 'go back':
        await this.#goBack();
        break;
      case 'lesson':
        await this.#showLesson(message.id);
        break;
      case 'solve': {
        const text = await this.#lessons.solveNextStep();
        if (text !== undefined) this.#type({ text, enter: true, node: 'swarm-1' });
        break;
      }
      case 'explain':
        this.#context.model.faults.holdsBack = false;
        break;
      case 'forget histories':
        for (const { id } of await this.#context.client.lab.branches()) await this.#context.client.lab.removeBranch(id);
        this.#views.changed();
        await this.#postWayBack();
        break;
    }
  }

  /** Shows another swarm. The user's own stays as an old history, and a lesson's is kept unless the lesson starts over. */
  async #replace(request: Replacement): Promise<void> {
    const lesson = this.#lessons.state;
    const target = await readTarget(request, lesson?.id);
    if (!target) return;

    post({ kind: 'told', message: '' });
    const isRestart = lesson !== undefined && request.kind === 'start over';
    if (isRestart && !request.isConfirmed) {
      const question = t('This deletes the lesson’s swarm. Your own swarm is kept.');
      return post({ kind: 'confirm', question, yes: { ...request, isConfirmed: true } });
    }

    if ('lesson' in target) return this.#showLesson(target.lesson, isRestart);
    if (lesson) await this.#showLesson(undefined);
    await this.#load(target);
  }

  async #load({ journal, name, moment }: TargetSwarm): Promise<void> {
    const { travel } = this.#context;
    this.#terminals.endCommands();
    await travel.present();

    await travel.load(journal, name);
    this.#views.changed('/lab/reset');
    await this.#saver.save();

    if (moment !== undefined) await travel.goTo(moment);
  }

  /** Returns the history that the shown swarm has replaced, if any. */
  async #findReplaced(): Promise<string | undefined> {
    const { lab } = this.#session.client(undefined, { present: true });
    const replaced = (await lab.branches()).filter(({ note }) => note?.reason === 'replaced');
    if (replaced.length === 0) return undefined;

    const { start } = await lab.timeline({ limit: 0 });
    return replaced.findLast(({ note }) => note?.successor.startsWith(start))?.id;
  }

  async #postWayBack(): Promise<void> {
    post({ kind: 'way back', exists: (await this.#findReplaced()) !== undefined });
  }

  async #goBack(): Promise<void> {
    const replaced = await this.#findReplaced();
    if (replaced === undefined) return;

    this.#terminals.endCommands();
    await this.#context.travel.undo({ replaced });
    this.#views.changed('/lab/reset');
  }

  async #share(): Promise<void> {
    const { client, travel } = this.#context;
    const journal = (await client.lab.journal()).split('\n').filter((line) => line !== '');
    const { text: file, keptFiles } = toFile(journal, { by: SWARMSCOPE_VERSION, at: new Date().toISOString() });
    const link = await toLink(file, travel.moment);
    post({ kind: 'shared', file, keptFiles, ...(link !== undefined && { link }) });
  }

  /** Types a command in the terminal of its node, or of a reachable manager. */
  #type({ text, enter, node }: ActionCommand): void {
    const { nodes } = this.#context.model.objects;
    const manager = nodes.values().find(({ ManagerStatus }) => ManagerStatus?.Reachability === 'reachable');
    post({ kind: 'command', node: node ?? manager?.Description.Hostname ?? 'swarm-1', text, enter });
  }

  async #postNodes(): Promise<void> {
    const names = (await this.#context.client.lab.nodes()).map(({ Hostname }) => Hostname);
    const told = names.join('\n');
    if (told === this.#nodes) return;
    this.#nodes = told;
    post({ kind: 'nodes', names });
  }
}

let site: Promise<Site> | undefined;

async function begin({ language, link, kept }: Extract<ToWorker, { kind: 'begin' }>): Promise<Site> {
  const [content, texts] = await Promise.all([
    fetchJson<Content>('content.json'),
    language.startsWith('zh') ? fetchJson<Translation>('zh-cn.json') : undefined,
  ]);
  if (texts)
    useTranslator((message, ...values) => fillMessagePlaceholders(texts.strings[message] ?? message, ...values));
  const made = new Site({ ...content, ...(texts && { lessons: texts.lessons }) }, kept);
  made.begin(link, kept).catch(failed);
  return made;
}

self.onmessage = ({ data }) => {
  if (data.kind === 'begin') {
    site = begin(data);
    site.catch(failed);
  } else void site?.then((made) => made.handleMessage(data)).catch(failed);
};
