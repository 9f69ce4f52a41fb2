import { describe, expect, it } from 'vitest';
import { english } from '../../../formats/message';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import { readScenario } from './read-scenario';
import { junitReport, textReport } from './report';
import { runTest } from './run-scenario';

const stackFile = `
services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    deploy: {replicas: 2}
  db: {image: mongo, networks: [back]}
networks: {back: {}}
`;

const missing = () => Promise.reject(Object.assign(new Error('none'), { code: 'ENOENT' }));
const edgeFile = 'services: {web: {image: nginx, networks: [edge]}}\nnetworks: {edge: {external: true}}\n';

const askingFile = `
services:
  web: {image: alpine, command: [sh, -c, 'wget -q -O /dev/null http://api && sleep 100000'], networks: [edge]}
networks: {edge: {external: true}}
`;

const siteFile = 'services: {web: {image: nginx, volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]}}\n';
const disk = new FileSystem();
disk.write('/s/site.conf', 'server { listen 80 }');

const files = {
  folder: '/s',
  env: {},
  read: (path: string) => {
    const text = {
      '/s/shop.yml': stackFile,
      '/s/loop.yml': 'services: {job: {image: alpine, command: [sh, -c, "sleep 20; exit 1"]}}',
      '/s/edge.yml': edgeFile,
      '/s/cache.yml': 'services: {cache: {image: redis, ports: ["6379:6379"]}}',
      '/s/asking.yml': askingFile,
      '/s/site.yml': siteFile,
    }[path];
    return text === undefined ? missing() : Promise.resolve(Buffer.from(text));
  },
};

/** Runs a scenario's only test. Returns undefined, or the failed line and the reason. */
async function run(steps: string, always = ''): Promise<string | undefined> {
  const indented = steps
    .trim()
    .split('\n')
    .map((line) => `      ${line}`)
    .join('\n');
  const text = `tests:\n  one:\n${always && `    always: ${always}\n`}    steps:\n${indented}\n`;
  const { cluster, tests, problems, document } = readScenario(text);
  expect(problems).toEqual([]);
  const { failure } = await runTest(cluster, tests[0]!, { host: nodeTimers, files, disk });
  return failure && `${document.position(failure.place.start).line}: ${failure.message}`;
}

describe('running a scenario file', () => {
  it('a scenario deploys a stack, waits until it converges, and checks the expectations', async () => {
    expect(await run('- deploy: shop.yml\n- expect: {running: {web: 2, shop_db: 1}, pending: 0}')).toBeUndefined();
  });

  it('a scenario without a cluster description gets the external networks that its stacks need', async () => {
    expect(await run('- deploy: edge.yml\n- expect: {running: {edge_web: 1}}')).toBeUndefined();
  });

  it("a scenario's tasks can bind-mount the local files beside the stack file", async () => {
    expect(await run('- deploy: site.yml')).toContain('unexpected "}" in /etc/nginx/conf.d/default.conf:1');
  });

  it('a scenario assumes the outside services that its stacks contact on external networks', async () => {
    expect(await run('- deploy: asking.yml\n- expect: {running: {asking_web: 1, api: 1}}')).toBeUndefined();
  });

  it('a service that only an invented config stops runs, and the result says that this is not checked', async () => {
    const web = '{image: nginx, configs: [{source: main, target: /etc/nginx/nginx.conf}]}';
    const own = {
      ...files,
      read: async () => Buffer.from(`services: {web: ${web}}\nconfigs: {main: {external: true}}`),
    };
    const resultOf = (count: number) => {
      const steps = `[{deploy: a.yml}, {update: {service: web, env: {A: b}}}, {expect: {running: {web: ${count}}}}]`;
      const { cluster, tests } = readScenario(`tests: {one: {steps: ${steps}}}`);
      return runTest(cluster, tests[0]!, { host: nodeTimers, files: own });
    };

    const { failure, notChecked = [] } = await resultOf(1);
    expect([failure, notChecked.map(english)]).toEqual([undefined, [expect.stringContaining('the real config main')]]);
    expect((await resultOf(2)).failure?.message).toContain('web');
  });

  it('a scenario reports the line of a failed expectation, and the actual value', async () => {
    const told = await run('- deploy: shop.yml\n- expect:\n    running:\n      db: 1\n      web: 3');
    expect(told).toBe('8: 2 tasks of web run, expected 3');
  });

  it('a scenario fails if an "always" condition is false even for a moment', async () => {
    const told = await run('- deploy: shop.yml\n- update: {service: web, image: "nginx:1.28"}', '{running: {web: 2}}');
    expect(told).toBe('3: 1 task of web runs, expected 2');
    const calm = '- deploy: shop.yml\n- update: {service: web, image: "nginx:1.28", order: start-first}';
    expect(await run(calm, '{running: {web: ">= 2"}}')).toBeUndefined();
  });

  it("a scenario doesn't count a crash-looping task as running", async () => {
    const deploy = '- deploy: {stack: loop, file: loop.yml, detach: true}\n';
    const expectation = '- expect: {running: {job: 1}}';
    expect(await run(`${deploy}${expectation}\n  within: 2m`)).toContain('exits with 1');
    expect(await run(`${deploy}- wait: 65s\n${expectation}`)).toContain('0 tasks of job run for more than a moment');
  });

  it('a scenario fails if an "always" condition never became true', async () => {
    expect(await run('- deploy: shop.yml', '{running: {web: 7}}')).toContain('this was never true: 2 tasks of web run');
  });

  it("a scenario fails with the reason if a deployment doesn't converge", async () => {
    const told = await run('- drain: [swarm-1, swarm-2, swarm-3]\n- deploy: shop.yml\n  within: 1m');
    expect(told).toContain('5: not at rest after 1m0s: shop_db.1 is pending, no suitable node');
  });

  it('a scenario\'s expectation may become true "within" a time, and must hold "for" a time', async () => {
    const kill = '- deploy: shop.yml\n- kill: [swarm-2, swarm-3]\n';
    expect(await run(`${kill}- expect: {running: {web: 2}}`)).toMatch(/^6: [01] tasks? of web run/);
    expect(await run(`${kill}- expect: {running: {web: 2}}\n  within: 1m\n  for: 10s`)).toBeUndefined();
    const crash = '- deploy: shop.yml\n- kill: web.1\n- expect: {running: {web: 2}}\n  within: 30s';
    expect(await run(crash)).toBeUndefined();
  });

  it('a scenario can expect that a name resolves from a service, and that an HTTP request succeeds', async () => {
    const told = await run('- deploy: shop.yml\n- expect: {resolves: {from: web, name: db}}');
    expect(told).toBe('5: from web, db resolves to NXDOMAIN');
    expect(await run('- deploy: shop.yml\n- expect: {request: "http://swarm-1:8080/"}')).toBeUndefined();
    expect(await run('- deploy: shop.yml\n- expect: {request: "http://swarm-1:9090/"}')).toContain('refused');
  });

  it("a scenario's request to Redis succeeds, unless it expects an HTTP status", async () => {
    const asking = (more: string) =>
      run(`- deploy: cache.yml\n- expect: {request: {url: "http://swarm-1:6379/"${more}}}`);
    expect(await asking('')).toBeUndefined();
    expect(await asking(', status: 200')).toContain('something other than HTTP');
  });

  it("a scenario can expect a service's image and networks, a node's state and a quorum", async () => {
    const holds = '{uses: {db: [mongo, back]}, node: {swarm-1: [leader, ready]}, quorum: true}';
    const told = await run(`- deploy: shop.yml\n- expect: ${holds}\n- expect: {uses: {web: "nginx:1.28"}}`);
    expect(told).toBe("6: 2 of 2 tasks of web don't use nginx:1.28, but nginx:1.27, ingress, shop_default");
  });

  it('a scenario reports errors of the engine and the docker command at the step that caused them', async () => {
    expect(await run('- deploy: nosuch.yml')).toBe('4: open nosuch.yml: no such file or directory');
    expect(await run('- deploy: shop.yml\n- rollback: web')).toContain('does not have a previous spec');
  });

  it('readScenario reports all mistakes at once, each with its line', () => {
    const text =
      'tests:\n  a:\n    steps:\n      - deplot: x\n      - wait: long\n      - expect: {running: {web: many}}\n';
    const { problems, document } = readScenario(text);
    expect(problems.map(({ place, message }) => `${document.position(place.start).line}: ${message}`)).toEqual([
      expect.stringContaining('4: "deplot" is not known here'),
      '5: "wait" must be a duration such as 30s or 1m30s',
      '6: "web" must be a number, or one with >=, <=, > or < before it',
    ]);
  });

  it.each([
    ['{update: {servce: web}}', '"servce" is not known here: did you mean "service"?'],
    ['{update: {image: nginx}}', '"service" is missing'],
    ['{cut: {node: a, plane: air}}', '"plane" must be control, gossip, data or esp'],
    ['{cut: [a, {b: c}]}', 'must be a string'],
    ['{wait: [1s]}', '"wait" must be a duration such as 30s or 1m30s'],
    ['{wait: 1s, heal: }', 'a step does one thing: "heal" or "wait"'],
    ['{expect: {running: }}', '"running" must be a mapping'],
    ['{expect: {request: [a, {url: b, status: 7}]}}', '"status" must be a whole number from 100'],
    ['{label: {a: {x: y}, b: {x: y}}}', '"label" must name one node with its labels'],
    ['{deploy: shop}', '"deploy" names no stack: none are under "stacks"'],
  ])('readScenario gives the step %s one message, and still lists its test', (step, message) => {
    expect(readScenario(`tests: {a: {steps: [${step}]}}`)).toMatchObject({
      problems: [{ message }],
      tests: [{ name: 'a' }],
    });
  });

  it('readScenario keeps unquoted values such as 1.10 and yes as they are written', () => {
    const step = 'update: {service: web, image: 1.10, env: {A: 1.0, B: yes, C: 0x10, D: 5}}';
    const { tests, problems } = readScenario(`tests:\n  one:\n    steps:\n      - ${step}`);
    expect(problems).toEqual([]);
    expect(tests[0]!.steps[0]).toMatchObject({
      action: { change: { image: '1.10', env: { A: '1.0', B: 'yes', C: '0x10', D: '5' } } },
    });
  });

  it('scenario results are formatted as plain text and as JUnit XML', () => {
    const failure = { line: 7, column: 3, at: 1500, message: '1 task < 2' };
    const tests = [
      { name: 'calm', line: 2, column: 1, took: 1000 },
      { name: 'a "b"', line: 5, column: 1, took: 1500, failure },
    ];
    const results = [{ file: 's.yml', problems: [], tests }];
    expect(textReport(results)).toContain('s.yml:7:3: at 1.5s: 1 task < 2\n\n1 passed, 1 failed\n');
    expect(junitReport(results)).toContain('<failure message="1 task &lt; 2">s.yml:7:3: 1 task &lt; 2</failure>');
    expect(junitReport(results)).toContain('name="a &quot;b&quot;"');
  });

  it('a test that passes only with a stand-in counts as passed in no format', () => {
    const tests = [{ name: 'calm', line: 2, column: 1, took: 1000, notChecked: ['We assume that web starts.'] }];
    const results = [{ file: 's.yml', problems: [], tests }];
    expect(textReport(results)).toMatch(/UNSURE calm.*0 passed, 0 failed, 1 not checked/s);
    expect(junitReport(results)).toMatch(/errors="1".*<error .*>We assume that web starts/s);
  });
});
