import { afterAll, beforeAll, expect, it } from 'vitest';
import { sendSteps } from '../connections/send-steps';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeAll(async () => {
  panel = await openPanel();
});
afterAll(() => panel.close());

it("the DNS panel shows a service's virtual IP, and the tasks behind it with their nodes", async () => {
  const { sentence, targets, isGood } = await panel.ask('web');
  expect(sentence).toMatch(/^web resolves to 10\.0\.1\.\d+, the virtual IP of web, which forwards to 3 tasks\.$/);
  expect(isGood).toBe(true);
  const behind = targets[0]!.behind!;
  expect(behind.map(({ owner }) => owner)).toEqual(['web.1', 'web.2', 'web.3']);
  expect(behind.map(({ node }) => node).sort()).toEqual(['swarm-1', 'swarm-2', 'swarm-3']);
  expect((await panel.ask('tasks.web')).targets).toEqual(behind);
});

it('the DNS panel does a reverse lookup of an IP address, and names its owner', async () => {
  const [vip] = (await panel.ask('web')).targets;
  const { address, node } = vip!.behind![1]!;
  expect((await panel.ask(address)).sentence).toBe(`The address ${address} belongs to web.2 on ${node}.`);
  expect((await panel.ask(vip!.address)).sentence).toBe(`${vip!.address} is the virtual IP of web.`);
  expect((await panel.ask(address, { from: 'shop_db' })).causes[0]?.text).toMatch(
    /is on the network front, and shop_db.1 isn’t/,
  );
  expect((await panel.ask('10.0.1.200')).sentence).toContain('an address on front that belongs to no known container');
  expect((await panel.ask('2001:db8::1')).sentence).toContain('outside the swarm');
});

it.each([
  ['wbe', 'Did you mean web?', 'Look Up web'],
  ['tasks.wep', 'Did you mean tasks.web?', 'Look Up tasks.web'],
  ['task.web', 'Did you mean tasks.web?', 'Look Up tasks.web'],
  ['db', 'client and shop_db share no network', 'Connect client to shop_back'],
  ['tasks.SHOP_DB.shop_back.', 'share no network', 'Connect client to shop_back'],
  ['lonely', 'client and lonely share no network', 'Connect lonely to front'],
  ['idle', 'scaled to 0', 'Scale idle…'],
  ['sick', 'no healthy task', 'Show the Logs of sick'],
  ['api', 'shop_api lacks the alias api on the network front', 'Look Up shop_api'],
  ['shop-api-1', 'The stack shop', 'Look Up shop_api'],
  ['api.shop', 'The stack shop', 'Look Up shop_api'],
  ['prod_api', 'The stack shop', 'Look Up shop_api'],
  ['web.shop_back', 'On the shared network front', 'Look Up web'],
  ['web.2', 'ends in the task’s ID', expect.stringMatching(/^Look Up web\.2\.\w{25}$/)],
  ['mailserver', 'No service, alias or container', undefined],
])("the DNS panel explains why %s doesn't resolve, and offers a fix if there is one", async (name, cause, label) => {
  const { isGood, causes } = await panel.ask(name);
  expect(isGood).toBe(false);
  expect(causes.map(({ text }) => text)).toEqual([expect.stringContaining(cause)]);
  const fix = causes[0]!.fixes?.[0];
  expect(fix?.label).toEqual(label);
  if (fix?.kind === 'ask') expect((await panel.ask(fix.change.name!)).isGood).toBe(true);
});

it('the DNS panel tests the port in `web:80` or a URL, and keeps passwords out of its history', async () => {
  expect((await panel.ask('web:80')).causes[0]).toEqual({ text: 'web:80 accepts connections.', isNote: true });
  expect((await panel.ask('http://web/')).causes[0]?.text).toBe('Request to http://web/: status 200.');
  expect(await panel.ask('web:8080')).toMatchObject({
    isGood: false,
    causes: [{ text: expect.stringContaining('refused') }, { fixes: [{ change: { port: 80 } }] }],
  });
  for (const url of ['jdbc:postgresql://me:hunter/2@web:5432/shop', 'http://me:hunter@web:5432/@me?key=hunter']) {
    const { history } = await panel.press('ask', url);
    expect(history[0]?.question).toMatchObject({ name: 'web', port: 5432 });
    expect(JSON.stringify(history)).not.toContain('hunter');
  }
});

it('the DNS panel resolves the name of a standalone container', async () => {
  const post = (path: string, body?: object) => panel.client.transport.request({ method: 'POST', path, body });
  await post('/containers/create?name=box', {
    Image: (await panel.client.lab.containers())[0]!.image,
    HostConfig: { NetworkMode: 'front' },
  });
  await Promise.all([post('/containers/box/start'), panel.settle()]);
  expect((await panel.ask('box')).sentence).toMatch(/\(box on swarm-1\)/);
  expect((await panel.ask('box', { from: 'shop_db' })).causes[0]?.text).toMatch(/^No shared network: box is on front/);
});

it('the DNS panel reports a network fault and its fix, even if the name resolves', async () => {
  const { id } = await panel.client.lab.addFault({ kind: 'checksum offload', node: 'swarm-2' });
  const { isGood, causes, targets } = await panel.ask('web');
  expect([isGood, targets.length]).toEqual([false, 1]);
  expect(causes).toMatchObject([
    { text: expect.stringContaining('swarm-2'), advice: expect.stringContaining('ethtool') },
  ]);
  await panel.press('watch', 'web');
  expect((await panel.line(1)).bad).toBe(true);
  await panel.client.lab.removeFault(id);
  await panel.settle();
  expect((await panel.line(2)).bad).toBe(false);
  await panel.send({ kind: 'unwatch' });
});

it("the DNS panel's Connect fix attaches the service to the network, and the name then resolves", async () => {
  await panel.send({ kind: 'fix', label: 'Connect web to shop_back' });
  expect((await panel.client.services.inspect('web')).Spec.TaskTemplate.Networks).toHaveLength(1);
  await panel.ask('db');
  await panel.send({ kind: 'fix', label: 'Connect client to shop_back' });
  await expect
    .poll(() => panel.front())
    .toMatchObject({
      first: { result: 'not found' },
      finding: { isGood: true, targets: [{ behind: [{ owner: 'shop_db.1' }] }] },
    });
});

it('opening the DNS panel on a connection fills in the form, and queries from the client service', async () => {
  const question = { from: 'client', name: 'web', port: 81, type: 'A', times: 1, cache: 'none' } as const;
  await panel.host.open({ connection: question });
  expect(panel.posted).toContainEqual(expect.objectContaining({ kind: 'fill', name: 'web:81' }));
  expect(await panel.front()).toMatchObject({ asker: expect.stringMatching(/^client\./), result: 'has a problem' });
  await panel.host.open({ connection: { ...question, from: 'idle' } });
  expect(panel.posted.splice(0)).toContainEqual({
    kind: 'failed',
    message: 'idle has no running task to send the DNS query from.',
  });
});

it("the Connect fix gives a stack's service its short name, and a second click changes nothing", async () => {
  await panel.create('shop_cache', '', 1, { Labels: { 'com.docker.stack.namespace': 'shop' } });
  await panel.settle();
  expect((await panel.ask('cache', { from: 'shop_api' })).isGood).toBe(false);

  await panel.send({ kind: 'fix', label: 'Connect shop_cache to front' });
  expect((await panel.ask('cache', { from: 'shop_api' })).isGood).toBe(true);
  expect(await sendSteps(panel.client, [{ kind: 'network', service: 'shop_cache', network: 'front' }])).toEqual([]);
});

it('the Connect fix chooses the network that has the alias', async () => {
  const Networks = [{ Target: 'front' }, { Target: 'shop_back', Aliases: ['queue'] }];
  await panel.create('broker', '', 1, { TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks } });
  await panel.settle();

  const { causes } = await panel.ask('queue', { from: 'lonely' });
  expect(causes).toMatchObject([{ fixes: [{ label: 'Connect lonely to shop_back' }] }]);
});
