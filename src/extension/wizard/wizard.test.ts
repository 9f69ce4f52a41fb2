import { describe, expect, it } from 'vitest';
import type { Answer, InputRequest, PickRequest, TypeRequest, WizardQuestion, WizardUi } from './wizard';
import { runWizard } from './wizard';

interface Form {
  readonly name: string;
  readonly driver: string;
  readonly subnet: string;
}

const questions: readonly WizardQuestion<Form>[] = [
  {
    kind: 'input',
    title: 'Name',
    prompt: 'name',
    value: (form) => form.name,
    check: (text) => (text === '' ? 'needed' : undefined),
    write: (name, form) => ({ ...form, name }),
    blame: /name/,
  },
  {
    kind: 'pick',
    title: 'Driver',
    prompt: 'driver',
    items: () => [
      { label: 'overlay', value: 'overlay' },
      { label: 'none', value: 'none' },
    ],
    value: (form) => [form.driver],
    write: ([driver], form) => ({ ...form, driver: driver ?? '' }),
  },
  {
    kind: 'input',
    title: 'Subnet',
    prompt: 'subnet',
    when: (form) => form.driver === 'overlay',
    value: (form) => form.subnet,
    check: () => undefined,
    write: (subnet, form) => ({ ...form, subnet }),
  },
];

type Step = (asking: InputRequest | PickRequest) => Answer<string> | Answer<readonly string[]>;

/** Returns a mock UI that answers each question with the next step. A step may inspect its question. */
function script(steps: Step[]): WizardUi & { readonly left: () => number } {
  const answer = async (asking: InputRequest | PickRequest) => {
    const step = steps.shift();
    if (!step) throw new Error(`not expected: ${asking.title}`);
    return step(asking);
  };
  return {
    input: answer as WizardUi['input'],
    pick: answer as WizardUi['pick'],
    type: answer as unknown as WizardUi['type'],
    busy: (_title, work) => work(),
    left: () => steps.length,
  };
}

const say =
  (value: string): Step =>
  () => ({ go: 'on', value });
const choose =
  (value: string): Step =>
  () => ({ go: 'on', value: [value] });
const empty: Form = { name: '', driver: 'overlay', subnet: '' };
const options = { title: 'Create', questions, state: empty, finish: async (form: Form) => form };

describe('the wizard', () => {
  it('the wizard asks all questions in order, and returns their answers', async () => {
    const ui = script([
      (asking) => {
        expect(asking).toMatchObject({ title: 'Create: Name', step: 1, steps: 3, canGoBack: false });
        return { go: 'on', value: 'a' };
      },
      choose('overlay'),
      say('10.0.3.0/24'),
    ]);
    expect(await runWizard(ui, options)).toEqual({ name: 'a', driver: 'overlay', subnet: '10.0.3.0/24' });
  });

  it("the wizard skips questions that don't apply", async () => {
    expect(await runWizard(script([say('a'), choose('none')]), options)).toEqual({
      ...empty,
      name: 'a',
      driver: 'none',
    });
  });

  it("going back in the wizard keeps earlier answers and the current question's draft", async () => {
    const ui = script([
      say('a'),
      choose('overlay'),
      () => ({ go: 'back', draft: '10.0' }),
      () => ({ go: 'back' }),
      (asking) => {
        expect((asking as InputRequest).value).toBe('a');
        return { go: 'on', value: 'b' };
      },
      (asking) => {
        expect((asking as PickRequest).picked).toEqual(['overlay']);
        return { go: 'on', value: ['overlay'] };
      },
      (asking) => {
        expect((asking as InputRequest).value).toBe('10.0');
        return { go: 'on', value: '10.0.3.0/24' };
      },
    ]);
    expect(await runWizard(ui, options)).toMatchObject({ name: 'b', subnet: '10.0.3.0/24' });
  });

  it('a wizard list that depends on typed text stores the picked item, and shows it again after Back', async () => {
    const typed: WizardQuestion<Form> = {
      kind: 'type',
      title: 'Name',
      prompt: 'name',
      placeholder: '',
      value: (form) => form.name,
      items: (text) => [{ label: `${text}-1`, value: `${text}-1` }],
      check: () => undefined,
      write: (_text, name, form) => ({ ...form, name }),
    };
    const ui = script([
      (asking) => {
        const [item] = (asking as unknown as TypeRequest).items('a') as readonly { value: string }[];
        return { go: 'on', value: { text: 'a', picked: item!.value } } as never;
      },
      () => ({ go: 'back' }),
      (asking) => {
        expect((asking as InputRequest).value).toBe('a-1');
        return { go: 'on', value: { text: 'b', picked: 'b-1' } } as never;
      },
      choose('none'),
    ]);
    expect(await runWizard(ui, { ...options, questions: [typed, questions[1]!] })).toMatchObject({ name: 'b-1' });
  });

  it('after an engine error, the wizard selects the menu row that the error is about', async () => {
    const menu: WizardQuestion<Form> = {
      kind: 'menu',
      title: 'Settings',
      prompt: 'choose',
      items: () => [{ label: 'Done', value: 'done' }],
      choose: () => [],
      blamed: (refusal) => (refusal.includes('subnet') ? 'subnet' : undefined),
    };
    let tries = 0;
    const ui = script([
      choose('done'),
      (asking) => {
        expect(asking).toMatchObject({ refusal: 'bad subnet', picked: ['subnet'] });
        return { go: 'on', value: ['done'] };
      },
    ]);
    const finish = async (form: Form) => {
      if (tries++ === 0) throw new Error('bad subnet');
      return form;
    };
    expect(await runWizard(ui, { ...options, questions: [menu], finish })).toEqual(empty);
  });

  it('the wizard returns undefined when the user cancels', async () => {
    expect(await runWizard(script([say('a'), () => ({ go: 'away' })]), options)).toBeUndefined();
  });

  it('the wizard returns to the question that the engine refused, with the error and all answers kept', async () => {
    let tries = 0;
    const ui = script([
      say('taken'),
      choose('overlay'),
      say('10.0.3.0/24'),
      (asking) => {
        expect(asking.refusal).toBe('name taken already exists');
        expect((asking as InputRequest).value).toBe('taken');
        return { go: 'on', value: 'free' };
      },
      choose('overlay'),
      (asking) => {
        expect((asking as InputRequest).value).toBe('10.0.3.0/24');
        expect(asking.refusal).toBeUndefined();
        return { go: 'on', value: '10.0.3.0/24' };
      },
    ]);
    const finish = async (form: Form) => {
      tries++;
      if (form.name === 'taken') throw new Error('name taken already exists');
      return form;
    };
    expect(await runWizard(ui, { ...options, finish })).toMatchObject({ name: 'free' });
    expect(tries).toBe(2);
  });

  it('the wizard stays at the last question if an error matches no question', async () => {
    let tries = 0;
    const ui = script([
      say('a'),
      choose('overlay'),
      say('x'),
      (asking) => {
        expect(asking).toMatchObject({ title: 'Create: Subnet', refusal: 'out of order' });
        return { go: 'on', value: 'x' };
      },
    ]);
    const finish = async (form: Form) => {
      if (tries++ === 0) throw new Error('out of order');
      return form;
    };
    expect(await runWizard(ui, { ...options, finish })).toMatchObject({ subnet: 'x' });
  });

  it('the wizard returns to a menu after each of its questions, until the user picks Done', async () => {
    const menu: WizardQuestion<Form> = {
      kind: 'menu',
      title: 'Settings',
      prompt: 'choose',
      items: (form) => [
        { label: 'Done', value: 'done' },
        { label: 'Subnet', value: 'subnet', description: form.subnet },
      ],
      choose: (value) => (value === 'done' ? [] : [questions[2]!]),
    };
    const ui = script([
      choose('subnet'),
      say('10.0.3.0/24'),
      (asking) => {
        expect((asking as PickRequest).items[1]?.description).toBe('10.0.3.0/24');
        return { go: 'on', value: ['subnet'] };
      },
      () => ({ go: 'back' }),
      choose('done'),
    ]);
    expect(await runWizard(ui, { ...options, questions: [menu] })).toMatchObject({ subnet: '10.0.3.0/24' });
  });
});
