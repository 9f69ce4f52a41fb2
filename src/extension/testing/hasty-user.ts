// A user who doesn't wait for a change to end: undoes it half way, repeats commands, and presses old buttons.
import { expect } from 'vitest';
import { listServices, missingImage, serviceIn } from './claims';
import type { EditorWindow } from './editor-window';
import { wait } from './editor-window';
import { editor } from './fake-editor';
import type { Action, Choose } from './learner';
import { chooseAction, command, readWork, serviceNames } from './learner';
import { forms } from './typed-answers';

/** In milliseconds. The longest pause lets a change fail. */
const pauses = [0, 0, 0, 250, 1_500, 6_000, 14_000];
const mostNodes = 5;

export class HastyUser {
  readonly steps: string[] = [];

  constructor(
    private readonly window: EditorWindow,
    private readonly choose: Choose,
  ) {}

  async takeStep(): Promise<void> {
    const act = () => this.#perform(this.#chooseAction());
    const undo = () => this.#perform(command('undo'));
    const redo = () => this.#perform(command('redo'));
    const press = () => this.#pressOldButton();
    const repeat = () => this.#runTwice();
    const leaveUntouched = () => this.#submitUntouchedForm();

    await this.choose([act, act, act, act, act, act, undo, undo, redo, press, press, repeat, repeat, leaveUntouched])();

    const pause = this.choose(pauses);
    this.steps.push(`${pause} ms`);
    await wait(pause);
  }

  async #perform(action: Action | Promise<Action>): Promise<void> {
    const { title, run } = await action;
    this.steps.push(title);
    await run(this.window);
  }

  async #chooseService(): Promise<string> {
    const present = Object.keys(readWork(await this.window.cluster()).services);
    return this.choose(present.length > 0 ? present : serviceNames);
  }

  async #chooseAction(): Promise<Action> {
    const { choose, window } = this;
    const work = readWork(await window.cluster());
    const service = await this.#chooseService();
    const line = (text: string): Action => ({ title: `$ ${text}`, run: () => window.type(text) });
    // Without `isPaused` and `hasOutage`, the action may be any line in a terminal.
    const usual = chooseAction(choose, work, false, false);

    return choose([
      ...(usual.title === 'pauseTime' ? [] : [usual, usual, usual, usual, usual, usual, usual]),
      command('createService', [], `${choose(serviceNames)} ${choose(['nginx:1.27', 'nginx:1.27', missingImage])}`),
      command('scaleService', [service], choose(['2', '4'])),
      command('updateImage', [service], missingImage),
      command('restartService', [service]),
      command('createSecret', [], 'key', 'one'),
      command('addSecretToService', ['key', service]),
      command('rotateSecret', ['key'], forms.unchanged, 'two'),
      command('removeSecret', ['key']),
      line(`docker service update -d --secret-add key ${service}`),
      ...(Object.keys(work.nodes).length < mostNodes ? [command('addNode', [], '')] : []),
    ]);
  }

  /** Returns each service's spec, and the one that a rollback would restore. */
  async #readSpecs() {
    const services = listServices(await this.window.cluster());
    return Object.fromEntries(services.map(({ Spec, PreviousSpec }) => [Spec.Name, { Spec, PreviousSpec }]));
  }

  async #runTwice(): Promise<void> {
    const service = await this.#chooseService();
    const node = this.choose(['swarm-2', 'swarm-3']);
    const action = this.choose([
      command('rollbackService', [service]),
      command('rollbackService', [service]),
      command('scaleService', [service], this.choose(['1', '3'])),
      command('updateImage', [service], this.choose(['nginx:1.28', missingImage])),
      command('removeService', [service]),
      command(this.choose(['drainNode', 'activateNode', 'powerOffNode', 'powerOnNode']), [node]),
    ]);

    await this.#perform(action);
    const once = await this.#readSpecs();
    await this.#perform(action);
    expect(await this.#readSpecs(), 'LAW: twice does what once does').toEqual(once);
  }

  async #submitUntouchedForm(): Promise<void> {
    const before = await this.#readSpecs();
    const id = this.choose(['scaleService', 'updateImage', 'updateService']);

    await this.#perform(command(id, [await this.#chooseService()], forms.unchanged));
    expect(await this.#readSpecs(), 'LAW: an untouched form sends nothing').toEqual(before);
  }

  async #pressOldButton(): Promise<void> {
    const offers = editor.notices.flatMap((notice) =>
      notice.buttons.filter((button) => !button.startsWith('Show Log')).map((button) => ({ notice, button })),
    );
    if (offers.length === 0) return;

    const ofServices = offers.filter(({ notice }) => notice.buttons.includes('Update Service…'));
    const { notice, button } = this.choose(this.choose([offers, ofServices.length > 0 ? ofServices : offers]));
    const before = readWork(await this.window.cluster()).services;
    editor.notices = editor.notices.filter((other) => other !== notice);
    forms.titles = [];

    this.steps.push(`${button} in “${notice.text}”`);
    notice.press(button);
    await wait(500);

    const law = 'LAW: a button holds its target';
    const name = serviceIn(notice.text);
    if (button === 'Update Service…') for (const title of forms.titles) expect(title, law).toBe(`Update ${name}`);
    if (!button.startsWith('Roll Back')) return;

    const after = readWork(await this.window.cluster()).services;
    const target = /^Roll Back to (\S+)$/.exec(button)?.[1];
    expect({ ...after, [name]: undefined }, law).toEqual({ ...before, [name]: undefined });
    if (target && after[name]?.image !== before[name]?.image)
      expect(after[name]?.image.split('@')[0], law).toBe(target);
  }
}
