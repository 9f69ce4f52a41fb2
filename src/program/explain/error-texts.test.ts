import { describe, expect, it } from 'vitest';
import { EngineApiError } from '../../client/transport';
import { diagnose, readObservation } from '../../diagnosis';
import { testSwarm } from '../../diagnosis/testing/swarm';
import { english } from '../../formats/message';
import { causesOfError } from '../../rules/codes';
import { causes } from '../../rules/list';
import { symptoms } from '../../rules/symptoms';
import { crashLoop } from '../../rules/tasks/crash-loop';
import { repeatedError } from '../../rules/tasks/repeated-error';
import { taskFailed } from '../../rules/tasks/task-failed';
import { sampleTexts } from '../../rules/testing/sample-texts';
import { judge } from '../../trials/connections/logs/testing/judge';
import { reportOfPlan } from '../../trials/report/of-plan';
import { planWith } from '../../trials/report/testing/plans';
import { reportText } from '../../trials/report/text';
import { describeError } from '../engine-error';
import { run } from '../testing/run';
import { explain } from './command';

const patterns = causes.flatMap((cause) => (cause.errorTexts ?? []).map((pattern) => ({ cause, pattern })));
const sample = (pattern: RegExp) => sampleTexts(pattern).filter((text) => pattern.test(text));
const samples = patterns.flatMap(({ cause, pattern }) => sample(pattern).map((text) => ({ cause, pattern, text })));

it('explain lists the causes of each text of each symptom, and each cause of a connection has a test', async () => {
  for (const { text, title, answer, causes } of symptoms) {
    expect(sample(text), title).not.toEqual([]);
    for (const one of sample(text)) expect.soft((await run(explain, '--', one)).out, one).toContain(title);
    if (answer) expect(causes.filter(({ test }) => !test)).toEqual([]);
  }
});

describe('each error text of each cause', () => {
  it('has a sample', () => {
    expect(patterns.filter(({ pattern }) => !samples.some((sample) => sample.pattern === pattern))).toEqual([]);
    expect(samples.length).toBeGreaterThan(2 * patterns.length);
  });

  it('leads explain to its cause', async () => {
    for (const { cause, text } of samples)
      expect.soft((await run(explain, '--', text)).out, text).toContain(cause.page.title);
  });

  it('is never printed raw when the engine refuses a request, in a plan or in a deployment', () => {
    const answers = samples.map(({ text }) => `rpc error: code = InvalidArgument desc = ${text}`);
    const known = answers.filter((answer) => causesOfError(answer).length > 0);
    expect(known.length).toBeGreaterThan(0.9 * answers.length);

    for (const answer of known) {
      const refusal = `failed to create service shop_web: Error response from daemon: ${answer}`;
      const planned = reportText(reportOfPlan(planWith({ refusal }), {}));
      const hasRemedy = (printed: string) =>
        causesOfError(answer).some(({ page }) => printed.includes(page.fix.replaceAll('`', '').slice(0, 40)));

      for (const printed of [planned, describeError(new EngineApiError(400, answer))]) {
        expect.soft(printed).not.toMatch(/rpc error|response from daemon/);
        expect.soft(hasRemedy(printed), printed).toBe(true);
      }
    }
    expect(describeError(new EngineApiError(500, 'rpc error: code = Unknown desc = odd'))).toBe('odd');
  });

  it('leads from a failed task to its cause', async () => {
    const swarm = await testSwarm({ nodes: 1 });
    await swarm.create('app', { container: { Command: ['missing'] } });
    await swarm.pass(30);
    const observed = await readObservation(swarm.client);

    for (const { cause, text } of samples) {
      const tasks = observed.tasks?.map((task) =>
        task.Status.Err ? { ...task, Status: { ...task.Status, State: 'rejected' as const, Err: text } } : task,
      );
      const problems = diagnose({ ...observed, tasks }).problems.filter(({ subject }) => subject.name === 'app');
      const named = problems.flatMap(({ code, evidence }) => [code, ...evidence.flatMap(({ values }) => values)]);
      // These tasks fail again and again.
      expect.soft(named, text).toContain((cause === taskFailed ? crashLoop : cause).code);
    }
  });

  it('leads from a log to its cause', async () => {
    for (const { cause, pattern, text } of samples) {
      // A program says that a line is an error, before or after these words.
      const line = [`${text} (error)`, `ERROR ${text}`].find((one) => pattern.test(one)) ?? text;
      const log = [15, 10, 5].map((age) => [age, line] as const);
      const { errors, tried } = await judge([], { web: { logs: [log] } }, { searches: true });
      const pointers = errors.flatMap((error) => (cause === repeatedError ? cause.code : error.pointers.map(english)));
      expect.soft([...pointers, ...tried.map(({ code }) => code)].join(), text).toContain(cause.code);
    }
  });
});

it.each([
  ['Get "https://registry.example.com/v2/": dial tcp: lookup registry.example.com: no such host', /^A node can’t pull/],
  ["pull access denied for shop/wbe, repository does not exist or may require 'docker login'", /^A node can’t pull/],
  ['no suitable node (insufficient resources on 3 nodes)', /^No node/],
  ['write /var/lib/docker/tmp/502: no space left on device', /^A node’s disk is full/],
  ['dial tcp 10.0.1.4:5432: connect: connection refused', /^A connection is refused.*port-not-served.*own-localhost/s],
  ['connect ETIMEDOUT 10.0.1.4:6379', /^A connection hangs.*data-port-closed.*checksum-offload/s],
  ['Error: connect ECONNREFUSED 127.0.0.1:5432', /^A connection is refused[^`]*`own-localhost/s],
  [
    'connect() failed (113: No route to host) while connecting to upstream, upstream: "http://10.0.1.2:80/"',
    /\n\n- `cached-address/s,
  ],
  [
    'connect() failed (111: Connection refused), server: localhost, upstream: "http://10.0.1.2:80/"',
    /\n\n- `port-not-served/s,
  ],
  [
    'upstream timed out (110: Operation timed out) while connecting to upstream',
    /^A connection hangs.*data-port-closed/s,
  ],
  ['upstream timed out (110: Connection timed out) while reading response header', /\n\n- `slow-server/s],
  ['Error: Connection terminated unexpectedly', /\n\n- `idle-timeout/s],
  ['Health check exceeded timeout (5s)', /^A health check fails/],
  ['error creating vxlan interface: file exists', /ip link del/],
  ['Error response from daemon: Timeout was reached before node joined', /^A node can’t join/],
  ['could not choose an IP address to advertise since this system has multiple addresses', /--advertise-addr/],
  ['starting container failed: error setting up the sandbox', /\n\n- `start-failed/s],
  ['starting container failed: Pool overlaps with other one on this address space', /Code: `subnet-overlap`/],
  ['getaddrinfo EAI_AGAIN hooks.payments.example.com', /\n\n- `outside-name-server/s],
  ['dial tcp: lookup api.example.de on 127.0.0.11:53: server misbehaving', /\n\n- `outside-name-server/s],
  ['getaddrinfo ENOTFOUND tasks.web', /\n\n- `no-shared-network/s],
  ['getaddrinfo ENOTFOUND db.backend', /\n\n- `no-shared-network/s],
  ['connect ETIMEDOUT 93.184.216.34:443', /\n\n- `no-way-out/s],
  ['requests hang', /^A connection hangs/],
])('explain answers "%s" with the cause that it proves, or with those of its symptom', async (text, page) => {
  expect((await run(explain, text)).out).toMatch(page);
});

it.each([
  'Error: incorrect username or password',
  'access forbidden by rule, client: 198.51.100.7, server: shop.test',
  'open /run/secrets/kubernetes.io/serviceaccount/token: no such file or directory',
  'npm ERR! 404 Not Found - GET https://packages.example.com/expres',
  'listen tcp :8080: bind: address already in use',
  'config file not found',
  'ValueError: amount must not be negative',
  'ERROR: canceling statement due to lock timeout',
  'error at line 502 of app.py',
])('explain says that it doesn’t know "%s"', async (text) => {
  expect(await run(explain, text)).toMatchObject({
    status: 1,
    out: expect.stringMatching(/doesn’t know.*swarmscope doctor/s),
  });
});
