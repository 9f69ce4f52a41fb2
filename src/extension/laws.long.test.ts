// Runs the extension's commands in random order, and checks after each step that nothing is lost and that nothing false
// is shown. `LEARNER_SEEDS=100-299` chooses other seeds.
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { isTrue } from './testing/claims';
import type { EditorWindow } from './testing/editor-window';
import { openWindow, wait, waitForNotices } from './testing/editor-window';
import type { Notice } from './testing/fake-editor';
import { editor } from './testing/fake-editor';
import { HastyUser } from './testing/hasty-user';
import type { Choose, Work } from './testing/learner';
import { chooseAction, countPausedUpdates, readWork, serviceNames } from './testing/learner';

vi.mock('vscode', () => import('./testing/fake-editor'));
vi.mock('../client/background/open', () => import('./testing/in-thread'));
vi.mock('./wizard/quick-input', () => import('./testing/typed-answers'));
vi.mock('./thread/trials', () => import('./testing/no-trials'));
vi.mock('./doctor/after-change', () => ({ harmAfterChange: async () => '' }));
vi.mock('./doctor/tried-problem', () => ({ triedProblem: async (_: unknown, problem: unknown) => problem }));
vi.mock('./ui/webview-page', () => ({ showPage() {} }));

const stepCount = 40;
const [firstSeed = 1, lastSeed = firstSeed] = (process.env.LEARNER_SEEDS ?? '1-3').split('-').map(Number);
/** With this seed, the timeline is stored while `docker run --rm` starts its container. */
const storesMidRequest = 605;
/** With this seed, *Undo* runs while the clock is paused and the manager boots. */
const undoesWhileBooting = 1043;
/** With this seed, an update that changes no setting ends the pause of an earlier one. */
const resumesUpdate = 2324;
const chosen = Array.from({ length: lastSeed - firstSeed + 1 }, (_, index) => firstSeed + index);
const seeds = process.env.LEARNER_SEEDS ? chosen : [...chosen, storesMidRequest, undoesWhileBooting, resumesUpdate];

/** A state that the learner has reached, and the one before its change. */
interface Reached {
  readonly work: Work;
  readonly before?: Reached;
  /** True if this step has replaced a swarm by an equal one, so that *Undo* may skip it. */
  readonly isEmpty?: boolean;
}

/** The model of one swarm. */
interface History {
  present: Reached;
  /** The states that *Redo* leads to, the next one last. */
  undone: Reached[];
}

const lineage = (reached: Reached | undefined): Reached[] => (reached ? [reached, ...lineage(reached.before)] : []);
const rawID = /\b[a-z0-9]{25}\b/;
const rawText = /\{id\}|\b(POST|PUT|DELETE) \/|\b[a-z0-9]{25}\b|\b[0-9a-f]{12,}\b/;

class Learner {
  readonly steps: string[] = [];
  readonly #window: EditorWindow;
  readonly #choose: Choose;
  readonly #own: History;
  #lesson: History | undefined;
  #leftLesson: History | undefined;
  /** The state that the button of each notification is about. */
  readonly #buttons = new Map<Notice, Reached>();

  constructor(window: EditorWindow, choose: Choose, work: Work) {
    this.#choose = choose;
    this.#window = window;
    this.#own = { present: { work }, undone: [] };
  }

  get #history(): History {
    return this.#lesson ?? this.#own;
  }

  async #read(): Promise<Work> {
    return readWork(await this.#window.cluster());
  }

  async takeStep(): Promise<void> {
    const often = [this.#act, this.#act, this.#act, this.#act, this.#act, this.#undo, this.#undo, this.#redo];
    const lesson = this.#lesson ? this.#leaveLesson : this.#choose([this.#startLesson, this.#runCell]);
    const rare = [this.#startOver, this.#reload, this.#reload, lesson, lesson, this.#pressButton, this.#pressButton];
    await this.#choose([...often, ...often, ...often, ...rare]).call(this);

    await wait(this.#choose([1_500, 1_500, 1_500, 6_000]));
    expect(await this.#read(), 'LAW: only the user changes the user’s work').toEqual(this.#history.present.work);
    await this.#checkViews(this.#history.present.work);
  }

  /** Runs a step, and returns its notifications. */
  async #perform(title: string, run: () => Promise<unknown>): Promise<Notice[]> {
    this.steps.push(title);
    const known = editor.notices.length;
    await run();
    await waitForNotices();
    return editor.notices.slice(known);
  }

  #record(reached: Reached, notices: readonly Notice[]): void {
    this.#history.present = reached;
    this.#history.undone = [];
    const notice = notices.findLast(({ buttons }) => buttons.includes('Undo'));
    if (notice) this.#buttons.set(notice, reached);
  }

  async #act(): Promise<void> {
    const before = this.#history.present;
    const { title, run, removes } = chooseAction(
      this.#choose,
      before.work,
      this.#window.app.model.clock?.paused === true,
      this.#window.app.model.connection.outage !== undefined,
    );
    const pauses = countPausedUpdates(await this.#window.cluster());
    const notices = await this.#perform(title, () => run(this.#window));
    const work = await this.#read();

    const kept = Object.keys(before.work.services).filter((name) => name !== removes);
    expect(Object.keys(work.services), 'LAW: only a removal makes work vanish').toEqual(expect.arrayContaining(kept));
    const hasResumed = countPausedUpdates(await this.#window.cluster()) < pauses;
    if (hasResumed || !isDeepStrictEqual(work, before.work)) return this.#record({ work, before }, notices);

    // The progress of an earlier change may end during this step.
    const claims = notices.filter(
      ({ severity, buttons, text }) =>
        severity === 'information' && buttons.includes('Undo') && !/ scaled to /.test(text),
    );
    expect(claims, 'LAW: a command that reports a change has made one').toEqual([]);
  }

  async #undo(): Promise<void> {
    const history = this.#history;
    const notices = await this.#perform('undo', () => this.#window.run('undo'));
    const work = await this.#read();
    const notice = notices.find(({ buttons }) => buttons.includes('Redo'));

    let last = history.present;
    const isRightAfter = ({ before }: Reached) => notice !== undefined && isDeepStrictEqual(work, before?.work);
    while (last.isEmpty && last.before && !isRightAfter(last)) last = last.before;

    expect(work, 'LAW: Undo returns to the state before the last change').toEqual((last.before ?? last).work);
    expect(notice !== undefined, 'LAW: Undo reports a change if it has made one').toBe(last.before !== undefined);
    expect(notice?.text ?? '', 'LAW: a step has a readable name').not.toMatch(rawText);
    if (!notice || !last.before) return;

    this.#buttons.set(notice, history.present);
    history.undone.push(history.present);
    history.present = last.before;
  }

  async #redo(): Promise<void> {
    const history = this.#history;
    const next = history.undone.pop();
    const notice = editor.notices.findLast(({ buttons }) => buttons.includes('Redo'));
    const isInBell = notice && this.#buttons.get(notice) === next && this.#choose([true, false]);
    if (isInBell) await this.#press(notice, 'Redo');
    else await this.#perform('redo', () => this.#window.run('redo'));

    history.present = next ?? history.present;
    expect(await this.#read(), 'LAW: Redo brings back only what Undo took').toEqual(history.present.work);
  }

  #press(notice: Notice, button: string): Promise<Notice[]> {
    editor.notices = editor.notices.filter((other) => other !== notice);
    this.#buttons.delete(notice);
    return this.#perform(`${button} in “${notice.text}”`, async () => {
      notice.press(button);
      await wait(1_000);
    });
  }

  /** Presses the button of any notification in the bell. It may be outdated, and must do nothing then. */
  async #pressButton(): Promise<void> {
    const history = this.#history;
    const inBell = [...this.#buttons].filter(([notice]) => editor.notices.includes(notice));
    if (inBell.length === 0) return this.#act();

    const [notice, reached] = this.#choose(inBell);
    const button = notice.buttons.includes('Redo') ? 'Redo' : 'Undo';
    const answers = await this.#press(notice, button);
    const work = await this.#read();
    const hasActed =
      answers.some(({ text }) => /^(Undone|Redone)/.test(text)) || !isDeepStrictEqual(work, history.present.work);

    if (button === 'Redo' && hasActed) {
      expect(history.undone.pop() === reached, 'LAW: a new change withdraws Redo').toBe(true);
      history.present = reached;
    } else if (hasActed) {
      expect(lineage(history.present), 'LAW: a button undoes only its own change').toContain(reached);
      history.undone.push(history.present);
      history.present = reached.before ?? reached;
    }
    expect(work, 'LAW: a button does what it says').toEqual(history.present.work);
  }

  async #startOver(): Promise<void> {
    const before = this.#history.present;
    const notices = await this.#perform('startOver', () => this.#window.run('startOver'));
    const work = await this.#read();

    expect(work.services, 'LAW: Start Over gives a new swarm').toEqual({});
    this.#record({ work, before, isEmpty: isDeepStrictEqual(work, before.work) }, notices);
  }

  async #reload(): Promise<void> {
    await this.#perform('reload', () => this.#window.reload());
  }

  async #startLesson(): Promise<void> {
    await this.#perform('startLesson', () => this.#window.run('startLesson', { picks: ['first service'] }));
    const work = await this.#read();

    // The random steps may complete the lesson's first step, but never all of them.
    if (this.#leftLesson) expect(work, 'LAW: an unfinished lesson continues').toEqual(this.#leftLesson.present.work);
    else expect(work.services, 'LAW: a lesson has its own swarm').toEqual({});
    this.#lesson = this.#leftLesson ?? { present: { work }, undone: [] };
  }

  async #leaveLesson(): Promise<void> {
    if (this.#choose([true, false])) return this.#runCell();

    await this.#perform('leaveLesson', () => this.#window.run('leaveLesson'));
    this.#leftLesson = this.#lesson;
    this.#lesson = undefined;
    expect(await this.#read(), 'LAW: the user’s swarm comes back after a lesson').toEqual(this.#own.present.work);
  }

  async #runCell(): Promise<void> {
    const before = this.#history.present;
    const line = 'docker-machine kill swarm-3';
    await this.#perform(`cell: ${line}`, () => this.#window.runCell(line));
    const work = await this.#read();

    if (!this.#lesson) expect(work, 'LAW: a lesson can’t touch the user’s swarm').toEqual(before.work);
    else expect(work.faults, 'LAW: a lesson’s cell runs on its swarm').toContain('swarm-3 is off');
    if (!isDeepStrictEqual(work, before.work)) this.#record({ work, before }, []);
  }

  async #checkViews(work: Work): Promise<void> {
    const window = this.#window;
    const services = Object.keys(work.services).sort();
    const nodes = Object.keys(work.nodes).sort();

    const name = this.#choose(serviceNames);
    if (this.#choose([true, false])) await window.run('showService', { picks: [name] });
    const { title = '', state = '' } = editor.page?.header ?? {};
    if (title in work.services) expect(state, 'LAW: a page denies only what doesn’t exist').not.toMatch(/no service/);

    const offered = { services: await this.#openPicker('scaleService'), nodes: await this.#openPicker('drainNode') };
    expect(offered.nodes, 'LAW: a picker denies only what doesn’t exist').not.toBe('none');
    if (services.length > 0) expect(offered.services, 'LAW: a picker denies only what doesn’t exist').not.toBe('none');
    // The views have a mark for old data.
    if (window.app.model.connection.kind !== 'current') return;

    const listed = (view: 'services' | 'nodes') => window.rows(view).filter(({ id }) => /^(service|node):/.test(id));
    const law = 'LAW: the trees and pickers agree with the simulation';
    expect(
      listed('services')
        .map(({ label }) => label)
        .sort(),
      law,
    ).toEqual(services);
    expect(
      listed('nodes').map(({ label }) => label),
      law,
    ).toEqual(nodes);
    const drainable = nodes.filter((node) => work.nodes[node] !== 'drain');
    expect(offered, law).toEqual({ services: services.length > 0 ? services : 'none', nodes: drainable });
    // A failing service has no count while all its tasks run.
    for (const { label, description } of listed('services'))
      expect(description, law).toMatch(new RegExp(`/${work.services[label]?.replicas}\\b|^update paused$`));
    for (const { label, context } of listed('nodes')) expect(context, law).toContain(` ${work.nodes[label]} `);
  }

  /** Opens a command's picker and cancels it. Returns its labels, or 'none' if the command says that there are none. */
  async #openPicker(command: string): Promise<string[] | 'none'> {
    const known = editor.notices.length;
    await this.#window.run(command);
    await waitForNotices();

    const isDenied = editor.notices.slice(known).some(({ text }) => text.startsWith('There are no '));
    return isDenied ? 'none' : editor.offered.map(({ label }) => label).sort();
  }
}

async function chooserFor(seed: number): Promise<Choose> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 30 * stepCount });
  return (choices) => choices[(numbers.pop() ?? 0) % choices.length] as (typeof choices)[number];
}

/** Takes a user's steps, and compares each notification with the simulation as soon as it appears. */
async function follow(window: EditorWindow, user: Learner | HastyUser): Promise<void> {
  const untrue: string[] = [];
  editor.onNotice = async (notice) => {
    const cluster = await window.cluster().catch(() => undefined);
    if ((cluster && !isTrue(cluster, notice)) || rawID.test(notice.text)) untrue.push(notice.text);
  };

  try {
    for (let step = 0; step < stepCount; step++) {
      await user.takeStep();
      expect(untrue, `LAW: what a notification says is true at that moment, without raw IDs: ${untrue}`).toEqual([]);
    }
  } catch (error) {
    (error as Error).message += `\nafter: ${user.steps.join('; ')}`;
    throw error;
  }
}

it.each(seeds)(`nothing is lost and nothing false is shown in ${stepCount} random steps (seed %i)`, async (seed) => {
  const window = await openWindow(seed);
  await follow(window, new Learner(window, await chooserFor(seed), readWork(await window.cluster())));
});

it.each(chosen)(`each notification is true for a hasty user in ${stepCount} random steps (seed %i)`, async (seed) => {
  const window = await openWindow();
  editor.acceptsDialogs = false;
  await follow(window, new HastyUser(window, await chooserFor(seed)));
});
