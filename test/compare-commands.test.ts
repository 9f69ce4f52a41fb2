import { describe, expect, it } from 'vitest';

// The casts are needed because the .mjs scripts have no type declarations.
const { describeResult, describeSwarm, hasMovingTask } = await import('./real/commands/facts.mjs' as string);
const { generateRuns } = await import('./real/commands/generate.mjs' as string);
const { compareRun, countVerdicts, listOnsets } = await import('./real/commands/judge.mjs' as string);
const { describeReply, joinReplies } = await import('./real/commands/lookups.mjs' as string);
const { isStep } = await import('./real/commands/record.mjs' as string);
const { selectLines, shorten } = await import('./real/commands/shorten.mjs' as string);

describe('the generator', () => {
  const runs: string[][] = generateRuns(7, 500);

  it('gives the same steps for a seed, and others for another', () => {
    expect(runs.flat()).toHaveLength(500);
    expect(generateRuns(7, 40).flat()).toEqual(runs.flat().slice(0, 40));
    expect(generateRuns(8, 40).flat()).not.toEqual(runs.flat().slice(0, 40));
  });

  it('makes only steps that can be carried out', () => {
    expect(runs.flat().filter((line) => !isStep(line) || /undefined|false [a-z]|\[object/.test(line))).toEqual([]);
    expect(['lab stop swarm-1', 'lab reset', '@4 docker ps', 'ls'].filter(isStep)).toEqual([]);
  });

  it('ends each fault before the next one, and sends nothing to a stopped engine', () => {
    const faults = runs.map((lines) => lines.flatMap((line) => /^lab (\w+)/.exec(line)?.[1] ?? []).join(' '));
    expect(new Set(faults.join(' ').match(/\w+/g))).toEqual(new Set(['stop', 'start', 'block', 'heal']));
    for (const order of faults) expect(order).toMatch(/^(?:stop start ?|block heal ?)*(?:stop|block)?$/);
    for (const lines of runs) expect(lines.join('\n')).not.toMatch(/lab stop swarm-(\d)\n(?:(?!lab ).*\n)*@\1/);
  });
});

describe('the facts', () => {
  const Spec = { ContainerSpec: { Image: 'acme/web:1' } };
  const task = (State: string, more = {}) => ({
    ServiceID: 's',
    NodeID: 'n',
    Slot: 1,
    DesiredState: 'running',
    Status: { State },
    Spec,
    ...more,
  });
  const stateOf = (tasks: object[], State = 'ready') => ({
    tasks,
    networks: [],
    nodes: [{ ID: 'n', Description: { Hostname: 'swarm-2' }, Status: { State }, Spec: {} }],
    services: [{ ID: 's', Spec: { Name: 'web', Mode: {} }, Endpoint: {}, ServiceStatus: {} }],
  });

  it('ignore which slot has a history, but not the history', () => {
    const replaced = (Slot: number, State: string) =>
      describeSwarm(
        stateOf([task(State, { Slot, DesiredState: 'shutdown' }), task('running'), task('running', { Slot: 2 })]),
      );
    expect(replaced(1, 'shutdown')).toEqual(replaced(2, 'shutdown'));
    expect(replaced(1, 'shutdown')).not.toEqual(replaced(1, 'failed'));
  });

  it('treat every moment of an endless crash loop alike, but wait for a limited one', () => {
    const crashing = (State: string, RestartPolicy = {}) => {
      const Spec = { ContainerSpec: { Image: 'acme/web:1', Args: ['exit 3'] }, RestartPolicy };
      return stateOf([task('failed', { Spec, DesiredState: 'shutdown' }), task(State, { Spec })]);
    };
    expect(describeSwarm(crashing('ready'))).toEqual(describeSwarm(crashing('running')));
    expect(hasMovingTask(crashing('running'))).toBe(false);
    expect(hasMovingTask(crashing('running', { MaxAttempts: 2 }))).toBe(true);
  });

  it('wait for a failing job until it has exceeded every restart limit', () => {
    const job = (failures: number) => {
      const more = { JobIteration: { Index: 1 }, Spec: { ...Spec, RestartPolicy: { Condition: 'none' } } };
      const state = stateOf([...Array(failures).fill(task('failed', more)), task('starting', more)]);
      return { ...state, services: [{ ...state.services[0], JobStatus: { JobIteration: { Index: 1 } } }] };
    };
    expect([3, 4].map((failures) => hasMovingTask(job(failures)))).toEqual([true, false]);
    expect(describeSwarm(job(4))).toEqual(describeSwarm(job(9)));
  });

  it('wait for a task to stop, unless its node is down', () => {
    const stopping = [task('running', { DesiredState: 'shutdown' })];
    expect(hasMovingTask(stateOf(stopping))).toBe(true);
    expect(hasMovingTask(stateOf(stopping, 'down'))).toBe(false);
  });

  it('hide IDs and the order of lines in a result', () => {
    const result = describeResult({ status: 1, out: 'b\na\n', err: `no task ${'x1'.repeat(12)}z\n` });
    expect(result).toEqual({ status: '1', stdout: 'a | b', stderr: 'no task ID' });
  });

  it.each([
    ['Name:\tweb\nAddress: 10.0.1.2\nName:\tweb\nAddress: 10.0.1.9', '1× unused address; 1× vip of web@back'],
    [`3.1.0.10.in-addr.arpa\tname = web.2.${'a'.repeat(25)}.back`, '1× web.SLOT.ID.back'],
    ["** server can't find web.: NXDOMAIN", 'NXDOMAIN'],
    ['Non-authoritative answer:', 'no records'],
  ])('describe the reply %j by the owners of its addresses', (reply, wanted) => {
    const out = `Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n${reply}\n`;
    expect(describeReply(out, new Map([['10.0.1.2', 'vip of web@back']]))).toBe(wanted);
  });

  it('name the nodes only if their replies disagree', () => {
    const join = (...texts: string[]) => joinReplies(texts.map((text, at) => ({ node: `swarm-${at + 1}`, text })));
    expect(join('a', 'a', 'a')).toBe('a');
    expect(join('a', 'b')).toBe('swarm-1: a | swarm-2: b');
  });
});

describe('the verdict', () => {
  /** Makes swarms whose fact after the second step has these values, one for each attempt. */
  function swarmsWith(real: string, simulated: string, key = 'tasks of web') {
    const attempts = (values: string) => {
      const left = [...values];
      return async (lines: string[]) => {
        const value = left.shift() ?? expect.fail('one attempt too many');
        return lines.map((_, step) => ({
          facts: { status: '0', ...(step === 1 && value !== '-' && { [key]: value }) },
        }));
      };
    };
    return { real: attempts(real), simulated: attempts(simulated) };
  }

  it.each([
    ['same', 'a', 'a'],
    ['chance', 'a', 'bba'],
    ['unsteady', 'ab', 'bbbbb'],
    ['unsteady', 'aac', 'bbbbb'],
    ['differs', 'aaa', 'bcbcb'],
    ['differs', '---', 'bbbbb'],
  ])('is "%s" if the real swarm gives %s and the simulation %s', async (verdict, real, simulated) => {
    const { steps } = countVerdicts([await compareRun(swarmsWith(real, simulated), ['one', 'two', 'three'])]);
    const others = { same: 2, chance: 0, unsteady: 0, differs: 0 };
    expect(steps).toEqual({ ...others, [verdict]: verdict === 'same' ? 3 : 1 });
  });

  it('counts a lookup only if both swarms could ask it', async () => {
    const count = async (simulated: string) =>
      countVerdicts([await compareRun(swarmsWith('a', simulated, 'dns A web'), ['one', 'two'])]).lookups;
    expect(await count('a')).toMatchObject({ same: 1 });
    expect(await count('-')).toEqual({ same: 0, chance: 0, unsteady: 0, differs: 0 });
  });

  it('reports a lasting difference once', () => {
    const differences = [1, 2, 4].map((step) => ({ step, key: 'a' }));
    expect(listOnsets([...differences, { step: 4, key: 'b' }])).toEqual([
      [differences[0]],
      [differences[2], { step: 4, key: 'b' }],
    ]);
  });
});

describe('the short script', () => {
  const lines = [
    'docker network create -d overlay back',
    'docker network create -d overlay front',
    'docker service create --name db --network front acme/web:1',
    'docker service create --name web --network back acme/web:1',
    'docker run -d --name tool --network back acme/web:1',
    'lab stop swarm-2',
    'docker service scale -d web=2',
    'docker service rm db',
  ];
  const run = { lines, real: lines.map(() => ({ askers: ['tool'] })) };
  const difference = { step: 6, key: 'tasks of web', real: 'a', simulated: 'b' };
  const pick = (...indexes: number[]) => indexes.map((index) => lines[index]);

  it('keeps the faults, the named services and their networks, and the containers that asked', () => {
    expect(selectLines(run, difference)).toEqual(pick(0, 3, 5, 6));
    expect(selectLines(run, { ...difference, key: 'dns A web' })).toEqual(pick(0, 3, 4, 5, 6));
  });

  it.each([
    ['a', 'b', pick(0, 3, 5, 6)],
    ['b', 'b', lines.slice(0, 7)],
    ['a', 'a', lines.slice(0, 7)],
  ])('is used only if it still shows the difference (real %s, simulated %s)', async (real, simulated, wanted) => {
    const giving = (value: string) => async () => [{ facts: { [difference.key]: value } }];
    expect(await shorten({ real: giving(real), simulated: giving(simulated) }, run, difference)).toEqual(wanted);
  });
});
