import { NamedBranches } from '../../simulation/engine/journal/branches';
import type { Session } from '../../views/session';
import type { KeptLesson, KeptTab } from '../protocol';

/** The wall milliseconds after which the tab notes that the simulated time has passed. */
const timeDelay = 1_000;

interface TabSaverOptions {
  readonly session: () => Session;
  /** Returns the running lesson, if any. */
  readonly lesson: () => Omit<KeptLesson, 'journal'> | undefined;
  /** Returns what the tab keeps besides its swarms. */
  readonly rest: () => Pick<KeptTab, 'leftLessons' | 'finished' | 'files' | 'lacksFiles'>;
  readonly keep: (kept: KeptTab) => void;
}

/** Gives the page all that it needs to come back after a reload. */
export class TabSaver {
  /** The old histories of the user's swarm. */
  readonly branches: NamedBranches;
  readonly #options: TabSaverOptions;
  readonly #histories: Map<string, string>;
  /** The journal of the user's swarm, which is out of reach during a lesson. */
  #ownJournal: string | undefined;
  /** Until the kept swarm is loaded, a save would overwrite it with an empty one. */
  #isStarted = false;
  readonly #timers = new Map<number, ReturnType<typeof setTimeout>>();

  constructor({ journal, histories = {} }: KeptTab, options: TabSaverOptions) {
    const files = new Map(Object.entries(histories));
    this.#options = options;
    this.#ownJournal = journal;
    this.#histories = files;
    this.branches = new NamedBranches({
      names: async () => [...files.keys()],
      read: async (name) => files.get(name),
      write: async (name, lines) => {
        let text = '';
        for await (const line of lines) text += `${line}\n`;
        files.set(name, text);
        this.noteChange();
      },
      remove: async (name) => {
        files.delete(name);
        this.noteChange();
      },
    });
  }

  start(): void {
    this.#isStarted = true;
    this.noteChange();
  }

  /** Saves as soon as the present event is over. */
  noteChange(): void {
    this.#saveAfter(0);
  }

  /** Saves a little later. What tasks and commands do while the clock runs doesn't reach the journal. */
  noteTime(): void {
    this.#saveAfter(timeDelay);
  }

  #saveAfter(delay: number): void {
    if (this.#timers.has(delay)) return;

    const save = () => {
      this.#timers.delete(delay);
      void this.save();
    };
    this.#timers.set(delay, setTimeout(save, delay));
  }

  async save(): Promise<void> {
    const session = this.#options.session();
    const { isInLesson } = session;
    const lesson = this.#options.lesson();
    if (!this.#isStarted || (isInLesson && !lesson)) return;

    const { lab } = session.client(undefined, { present: true });
    const journal = await lab.journal().catch(() => undefined);
    const isSameSwarm = isInLesson === session.isInLesson && lesson?.id === this.#options.lesson()?.id;
    if (journal === undefined || !isSameSwarm) return;

    if (!isInLesson) this.#ownJournal = journal;
    this.#options.keep({
      journal: this.#ownJournal,
      histories: Object.fromEntries(this.#histories),
      lesson: lesson && { ...lesson, journal },
      ...this.#options.rest(),
    });
  }
}
