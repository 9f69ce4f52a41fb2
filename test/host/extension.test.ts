import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { DnsReply, Service, ServiceSpec, Task } from '../../src/api';
import { openSimulation } from '../../src/client/simulation';
import type { RowTexts, SwarmscopeApi } from '../../src/extension/app';
import type { Answer } from '../../src/views/dns/protocol';

const run = <T>(command: string, argument: unknown = {}): Promise<T> =>
  Promise.resolve(vscode.commands.executeCommand<T>(`swarmscope.${command}`, argument));

const hostTimers = {
  now: () => Math.floor(performance.now() * 1_000),
  schedule(milliseconds: number, act: () => void) {
    const timer = setTimeout(act, milliseconds);
    return () => clearTimeout(timer);
  },
  drain: () => new Promise<void>((done) => setImmediate(done)),
};

let api: SwarmscopeApi;

/** Polls `probe` until it returns a truthy value. Fails after a minute. */
async function until<T>(what: string, probe: () => Promise<T | undefined | false> | T | undefined | false): Promise<T> {
  const end = Date.now() + 60_000;
  for (;;) {
    const found = await probe();
    if (found) return found;
    assert.ok(Date.now() < end, `waited in vain for ${what}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

const rows = (view: 'nodes' | 'services' | 'networks'): RowTexts[] => api.rows(view);
const row = (view: 'nodes' | 'services' | 'networks', label: string): RowTexts | undefined =>
  rows(view).find((candidate) => candidate.label === label);
const service = (name: string): Promise<Service> => api.client.services.inspect(name);
const runningTasks = async (name: string): Promise<Task[]> =>
  (await api.client.tasks.list({ service: [name], 'desired-state': ['running'] })).filter(
    (task) => task.Status.State === 'running',
  );

describe('the extension', function () {
  this.timeout(120_000);

  before(async () => {
    const extension = vscode.extensions.getExtension<SwarmscopeApi>('swarmscope.swarmscope');
    assert.ok(extension, 'the extension is there');
    api = await extension.activate();
    await api.ready;
    await run('startOver');
    await run('setSpeed', { speed: 50 });
  });

  it('every command declared in package.json has a handler', async () => {
    const { contributes } = vscode.extensions.getExtension('swarmscope.swarmscope')!.packageJSON;
    const declared = (contributes.commands as { command: string }[]).map(({ command }) => command);
    const registered = new Set(await vscode.commands.getCommands());
    assert.ok(declared.includes('swarmscope.scaleService'));
    assert.deepEqual(
      declared.filter((command) => !registered.has(command)),
      [],
    );
  });

  it('TALK-13: a new swarm has the manager swarm-1 and the workers swarm-2 and swarm-3', async () => {
    await until('three nodes', () => rows('nodes').length === 3);
    assert.deepEqual(
      rows('nodes').map((node) => node.label),
      ['swarm-1', 'swarm-2', 'swarm-3'],
    );
    assert.match(row('nodes', 'swarm-1')?.context ?? '', / node manager active ready leader /);
    assert.match(row('nodes', 'swarm-2')?.context ?? '', / node worker active ready /);
    assert.ok(row('networks', 'ingress'));
  });

  it('TALK-9: Create Network makes an encrypted overlay network, and refuses a subnet without a prefix length', async () => {
    await assert.rejects(
      run('createNetwork', { name: 'collabnet', subnet: '10.0.3.0', encrypted: true }),
      /[Ii]nvalid subnet 10\.0\.3\.0/,
    );
    await run('createNetwork', { name: 'collabnet', subnet: '10.0.3.0/24', encrypted: true });
    const shown = await until('collabnet', () => row('networks', 'collabnet'));
    assert.match(shown.description, /^10\.0\.3\.0\/24 · encrypted/);
  });

  it("TALK-10: a DNSRR service has no VIP, and can't publish ports on the routing mesh", async () => {
    await assert.rejects(
      run('createService', {
        name: 'rr',
        image: 'nginx',
        endpointMode: 'dnsrr',
        publish: '80:80',
        networks: ['collabnet'],
      }),
      /port published with ingress mode can't be used with dnsrr mode/,
    );
    await run('createService', {
      name: 'wordpressapp',
      image: 'nginx',
      endpointMode: 'dnsrr',
      replicas: 5,
      networks: ['collabnet'],
      wait: true,
    });
    assert.equal((await service('wordpressapp')).Endpoint.VirtualIPs, undefined);
    await run('removeService', { service: 'wordpressapp' });
    await until('the service to go', () => !row('services', 'wordpressapp'));
  });

  it('TALK-10, TALK-11: a published service has a VIP on each network, ingress first', async () => {
    await run('createService', {
      name: 'wordpressapp',
      image: 'nginx',
      replicas: 5,
      publish: ['80:80/tcp'],
      networks: ['collabnet'],
      wait: true,
    });
    const { Endpoint } = await service('wordpressapp');
    const [ingress, collabnet] = Endpoint.VirtualIPs ?? [];
    assert.match(ingress?.Addr ?? '', /^10\.0\.0\.\d+\/24$/);
    assert.match(collabnet?.Addr ?? '', /^10\.0\.3\.\d+\/24$/);
    const shown = await until('5/5 with its tasks', () => {
      const found = row('services', 'wordpressapp');
      const tasks = found?.children.filter((child) => child.label.startsWith('Task '));
      return found?.description.startsWith('5/5') && tasks?.length === 5 && found;
    });
    assert.match(shown.tooltip, /nginx/);
    assert.match(shown.description, /port 80/);
    assert.match(shown.tooltip, /VIP on ingress/);
    const attached = row('networks', 'collabnet')?.children.find((child) => child.label === 'wordpressapp');
    assert.equal(attached?.description, `VIP ${collabnet?.Addr?.split('/')[0]}`);
    assert.match(attached?.tooltip ?? '', /wordpressapp, tasks\\?\.wordpressapp/);
    await until('the addresses of its tasks', () => {
      const found = row('networks', 'collabnet')?.children.find((child) => child.label === 'wordpressapp');
      return (
        found?.children.length === 5 &&
        found.children.every((child) => /^10\.0\.3\.\d+ · swarm/.test(child.description))
      );
    });
    await assert.rejects(
      run('createService', { name: 'other', image: 'nginx', publish: '80:80' }),
      /port '80' is already in use by service 'wordpressapp' \(\w+\) as an ingress port/,
    );
  });

  it('TALK-14: Create Service applies the environment, memory reservation and two networks of go-demo', async () => {
    await run('createNetwork', { name: 'proxy' });
    await run('createNetwork', { name: 'go-demo' });
    await run('createService', {
      name: 'go-demo-db',
      image: 'mongo',
      networks: ['go-demo'],
      reserveMemory: '100m',
      wait: true,
    });
    await run('createService', {
      name: 'go-demo',
      image: 'vfarcic/go-demo',
      env: ['DB=go-demo-db'],
      networks: ['go-demo', 'proxy'],
      reserveMemory: '50m',
      wait: true,
    });
    const { Spec, Endpoint } = await service('go-demo');
    assert.deepEqual(Spec.TaskTemplate.ContainerSpec?.Env, ['DB=go-demo-db']);
    assert.equal(Spec.TaskTemplate.Resources?.Reservations?.MemoryBytes, 50 * 2 ** 20);
    assert.equal(Endpoint.VirtualIPs?.length, 2);
  });

  it("TALK-15: a service's name resolves to its VIP from a global service's container on every node", async () => {
    await run('createService', {
      name: 'util',
      image: 'alpine',
      mode: 'global',
      networks: ['go-demo', 'proxy'],
      args: ['sleep', '1000000000'],
      wait: true,
    });
    const tasks = await until('three util tasks', async () => {
      const found = await runningTasks('util');
      return found.length === 3 && found;
    });
    const goDemo = await service('go-demo');
    const vips = goDemo.Endpoint.VirtualIPs?.map(({ Addr }) => Addr?.split('/')[0]);
    for (const task of tasks) {
      const from = task.Status.ContainerStatus?.ContainerID;
      const ask = (name: string) => run<Answer & { replies: DnsReply[] }>('askDns', { from, name });
      const answer = await until('go-demo in the names of the node', async () => {
        const asked = await ask('go-demo');
        return asked.outcome === 'NOERROR' && asked;
      });
      const [address] = answer.replies[0]?.answers ?? [];
      assert.ok(vips?.includes(address?.data), `${address?.data} is a virtual IP`);
      assert.match(answer.text, /status: NOERROR[\s\S]*go-demo\.\s+600\s+IN\s+A/);
      assert.ok(answer.trace.some((line) => line.detail.includes('127.0.0.11')));
      const backends = (await ask('tasks.go-demo')).replies[0]?.answers.map(({ data }) => data);
      assert.equal(backends?.includes(String(address?.data)), false, 'and no container’s address');
      assert.equal((await ask('wordpressapp')).outcome, 'NXDOMAIN', 'no network in common');
    }
  });

  it('TALK-16: Scale Service scales to 5 replicas, and refuses a negative count or an unknown service', async () => {
    assert.deepEqual(await run('scaleService', { service: 'go-demo', replicas: 5, wait: true }), {
      service: (await service('go-demo')).ID,
      replicas: 5,
    });
    assert.equal((await runningTasks('go-demo')).length, 5);
    assert.equal((await service('go-demo')).UpdateStatus, undefined, 'scaling is no update');
    await until('5/5 in the tree', () => row('services', 'go-demo')?.description.startsWith('5/5'));
    await assert.rejects(run('scaleService', { service: 'go-demo', replicas: -1 }), /must be non-negative/);
    await assert.rejects(run('scaleService', { service: 'nosuch', replicas: 1 }), /service nosuch not found/);
  });

  it('TALK-18: a rolling update replaces all tasks, lists the old ones under History, and can be rolled back', async () => {
    await run('updateImage', { service: 'go-demo', image: 'vfarcic/go-demo:1.1', updateDelay: '5s' });
    const done = await until('the update to complete', async () => {
      const now = await service('go-demo');
      return now.UpdateStatus?.State === 'completed' && now;
    });
    assert.equal(done.Spec.UpdateConfig?.Delay, 5e9);
    assert.match(done.Spec.TaskTemplate.ContainerSpec?.Image ?? '', /^vfarcic\/go-demo:1\.1/);
    // The tree follows the swarm after a delay. A slot can have several old tasks, because a task may fail before its
    // database is up.
    await until('an old task of each of the five slots under History', () => {
      const history = row('services', 'go-demo')?.children.find((child) => child.label === 'History');
      return new Set(history?.children.map((child) => child.label)).size === 5;
    });
    await run('rollbackService', { service: 'go-demo' });
    await until('the rollback', async () => (await service('go-demo')).UpdateStatus?.State === 'rollback_completed');
  });

  it('Restart All Tasks replaces the tasks of a service and keeps its container spec', async () => {
    const [before, { Spec }] = [await runningTasks('util'), await service('util')];
    await run('restartService', { service: 'util' });
    await until('new tasks', async () => {
      const now = await runningTasks('util');
      return now.length === before.length && now.every(({ ID }) => before.every((old) => old.ID !== ID));
    });
    const after = (await service('util')).Spec;
    assert.equal(after.TaskTemplate.ForceUpdate, 1);
    assert.deepEqual(after.TaskTemplate.ContainerSpec, Spec.TaskTemplate.ContainerSpec);
  });

  it("a drained node loses its tasks until it is activated, and a global service can't be scaled", async () => {
    await run('drainNode', { node: 'swarm-2' });
    await until('no tasks on swarm-2', () => /^Drain · 0 tasks/.test(row('nodes', 'swarm-2')?.description ?? ''));
    await run('activateNode', { node: 'swarm-2' });
    await until('a util on each node again', async () => (await runningTasks('util')).length === 3);
    await assert.rejects(
      run('scaleService', { service: 'util', replicas: 2 }),
      /util: scale can only be used with replicated or replicated-job mode/,
    );
  });

  it('the explainTask command and the Services view show why a task is pending', async () => {
    await run('createService', { name: 'stuck', image: 'nginx', constraints: ['node.labels.disk==ssd'] });
    const task = await until('a waiting task', async () =>
      (await api.client.tasks.list({ service: ['stuck'] })).find(
        (candidate) => candidate.Status.State === 'pending' && candidate.Status.Err,
      ),
    );
    const explanation = await run<{ outcome: string; message: string; nodes: unknown[] }>('explainTask', {
      task: task.ID,
    });
    assert.equal(explanation.outcome, 'pending');
    assert.match(explanation.message, /scheduling constraints not satisfied on 3 nodes/);
    assert.equal(explanation.nodes.length, 3);
    const shown = await until('the reason in the tree', () =>
      row('services', 'stuck')?.children.find((child) => /no suitable node/.test(child.description)),
    );
    assert.match(shown.description, /^no suitable node/);
    await run('removeService', { service: 'stuck' });
  });

  it('commands rotate a config at the same target, and create and remove secrets, configs and volumes', async () => {
    const data = () =>
      api.rows('data').flatMap(({ children }) => children.map(({ label, description }) => `${label} ${description}`));
    await run('createSecret', { name: 'key', data: 'a' });
    await run('createConfig', { name: 'site.v1', data: 'old' });
    await run('createVolume', { name: 'spare' });
    await run('editNodeLabels', { node: 'swarm-1', labels: ['disk=slow'] });
    const uses = {
      secrets: ['key'],
      configs: ['src=site.v1,target=/etc/site,mode=0400'],
      constraints: 'node.labels.disk==slow',
    };
    await run('createService', { name: 'site', image: 'nginx', ...uses });
    await run('rotateConfig', { config: 'site.v1', data: '新', wait: true });
    const [config] = (await runningTasks('site'))[0]?.Spec.ContainerSpec?.Configs ?? [];
    assert.deepEqual([config?.ConfigName, config?.File?.Name, config?.File?.Mode], ['site.v2', '/etc/site', 0o400]);
    assert.equal(await run('showConfig', { config: 'site.v2' }), '新');
    await assert.rejects(run('removeSecret', { secret: 'key' }), /in use/);
    await until('the volume', () => data().includes('spare no service uses it'));
    await run('removeConfig', { config: 'site.v1' });
    await run('removeVolume', { volume: 'spare' });
    await until(
      'the rows',
      () =>
        data()
          .filter((text) => /^(key|site|spare)/.test(text))
          .join() === 'key used by site,site.v2 used by site',
    );
    await run('removeService', { service: 'site' });
  });

  it('Inspect opens a JSON document that updates when the service changes', async () => {
    const spec = await run<{ Spec: ServiceSpec }>('inspect', { service: 'go-demo-db' });
    assert.equal(spec.Spec.Name, 'go-demo-db');
    const document = await until('the document', () =>
      vscode.workspace.textDocuments.find((candidate) => candidate.uri.path.endsWith('go-demo-db.json')),
    );
    assert.equal(JSON.parse(document.getText()).Spec.Mode.Replicated.Replicas, 1);
    await run('scaleService', { service: 'go-demo-db', replicas: 2 });
    await until('the fresh text', () => JSON.parse(document.getText()).Spec.Mode.Replicated.Replicas === 2);
  });

  it("TALK-23: aliases are inserted with their warning comment, and copied in each shell's syntax", async () => {
    const document = await vscode.workspace.openTextDocument({ language: 'shellscript', content: '' });
    await vscode.window.showTextDocument(document);
    await run('insertAliases', { shell: 'bash', names: ['drmai', 'drit'] });
    assert.match(
      document.getText(),
      /^# Keep the -q: docker images -a alone.*\nalias drmai='docker rmi \$\(docker images -aq\)'\n/,
    );
    assert.match(document.getText(), /\nalias drit='docker exec -it'\n$/);
    for (const [shell, text] of [
      ['zsh', /^alias drit='docker exec -it'/],
      ['fish', /^alias drit 'docker exec -it'/],
      ['powershell', /^function drit \{ docker exec -it @args \}/],
    ] as const) {
      await run('copyAliases', { shell, names: ['drit'] });
      assert.match(await vscode.env.clipboard.readText(), text);
    }
  });

  it('the extension offers its snippets only where they apply, in stack files and shell scripts', async () => {
    const offered = async (language: string, typed: string): Promise<string[]> => {
      const document = await vscode.workspace.openTextDocument({ language, content: typed });
      const list = await vscode.commands.executeCommand<vscode.CompletionList>(
        'vscode.executeCompletionItemProvider',
        document.uri,
        document.positionAt(typed.length),
      );
      return list.items.map(({ label }) => (typeof label === 'string' ? label : label.label));
    };
    assert.ok((await offered('yaml', 'swarm-')).includes('swarm-stack'));
    const inDeploy = await offered('yaml', 'services:\n  web:\n    deploy:\n      swarm-');
    assert.ok(inDeploy.includes('swarm-update') && !inDeploy.includes('swarm-stack'), String(inDeploy));
    assert.ok(!(await offered('yaml', 'apiVersion: v1\nkind: Pod\nswarm-')).includes('swarm-stack'));
    assert.ok(!(await offered('shellscript', 'make\nd')).some((label) => label.startsWith('docker')));
    assert.ok((await offered('shellscript', 'docker-')).includes('docker-service-update'));
    const { document } = await vscode.window.showTextDocument(
      await vscode.workspace.openTextDocument({ language: 'yaml' }),
    );
    await vscode.commands.executeCommand('editor.action.insertSnippet', { name: 'Stack file' });
    await until('the snippet that a key binding names', () => document.getText().startsWith('services:'));
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it('replaying the journal restores the same cluster, as after a window reload', async () => {
    await run('pauseTime');
    const transport = api.client.transport;
    const { body } = await transport.request({ method: 'GET', path: '/lab/journal' });
    const journal = String(body).trim().split('\n');
    const again = await openSimulation({ host: hostTimers, journal, paused: true });
    try {
      const other = again.transportFor('swarm-1');
      for (const path of ['/nodes', '/services?status=true', '/tasks', '/networks?filters={"scope":["swarm"]}']) {
        const [now, then] = await Promise.all([transport, other].map((to) => to.request({ method: 'GET', path })));
        assert.deepEqual(then?.body, now?.body, path);
      }
      assert.ok((await api.client.services.list()).some(({ Spec }) => Spec.Name === 'go-demo'));
    } finally {
      await again.close();
      await run('resumeTime');
    }
  });

  it('commands pause, step and resume the simulated time, and set its speed', async () => {
    const paused = await run<{ paused: boolean; now: string }>('pauseTime');
    assert.equal(paused.paused, true);
    const stepped = await run<{ paused: boolean; now: string }>('stepTime', { milliseconds: 5_000 });
    assert.equal(Date.parse(stepped.now) - Date.parse(paused.now), 5_000);
    assert.equal(stepped.paused, true);
    const going = await run<{ paused: boolean; speed: number }>('setSpeed', { speed: 20 });
    assert.equal(going.speed, 20);
    assert.equal((await run<{ paused: boolean }>('resumeTime')).paused, false);
  });

  it('commands add a node, power it off and on, and remove it', async () => {
    await run('setSpeed', { speed: 50 });
    const added = await run<{ ID: string; Hostname: string }>('addNode', { role: 'worker' });
    assert.equal(added.Hostname, 'swarm-4');
    await until('swarm-4 ready', () => / ready /.test(row('nodes', 'swarm-4')?.context ?? ''));
    await run('powerOffNode', { node: 'swarm-4' });
    await until('swarm-4 down', () => / down /.test(row('nodes', 'swarm-4')?.context ?? ''));
    await run('powerOnNode', { node: 'swarm-4' });
    await until('swarm-4 ready again', () => / ready /.test(row('nodes', 'swarm-4')?.context ?? ''));
    await assert.rejects(run('removeNode', { node: 'swarm-4' }), /is not down and can't be removed/);
    await run('removeNode', { node: 'swarm-4', force: true });
    await until('three nodes again', () => rows('nodes').length === 3);
    await assert.rejects(run('demoteNode', { node: 'swarm-1' }), /last manager/);
  });

  it('the Services view groups services by stack, lists them flat, and filters them', async () => {
    const Labels = { 'com.docker.stack.namespace': 'shop' };
    await api.client.services.create({ Name: 'shop_web', Labels, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    await until('the stack', () => row('services', 'shop')?.children[0]?.label === 'web');
    await run('listServices');
    assert.ok(row('services', 'shop_web') && !row('services', 'shop'));
    await run('groupServices');
    await run('filterServices', { text: 'mongo' });
    assert.deepEqual(
      rows('services').map(({ label }) => label),
      ['go-demo-db'],
    );
    await run('goToService', { service: 'shop_web' });
    assert.ok(row('services', 'shop'), 'the filter that hid the service is gone');
    await vscode.commands.executeCommand('swarmscope.stacks.focus');
  });

  it("the extension's key bindings don't conflict with VS Code's defaults", async () => {
    const document = await vscode.workspace.openTextDocument(
      vscode.Uri.parse('vscode://defaultsettings/keybindings.json'),
    );
    const bindings = [...document.getText().matchAll(/"key": "([^"]+)",\s*"command": "([^"]+)"(,\s*"when".*)?/g)];
    const all = bindings.filter(([, , command]) => command?.startsWith('swarmscope.'));
    assert.equal(all.filter(([, , , when]) => when?.includes('!terminalFocus')).length, 5);

    // VS Code has the key of Scale Service too, but not for our views.
    const ours = all.filter(([, , command]) => command !== 'swarmscope.scaleService');
    assert.equal(ours.length, 4);
    assert.deepEqual(
      bindings.filter((other) => !ours.includes(other) && ours.some(([, key]) => key === other[1])),
      [],
    );
  });

  it('Start Over replaces the swarm with a new one of three nodes and no services', async () => {
    await run('startOver');
    assert.deepEqual(await api.client.services.list(), []);
    await until('an empty tree', () => rows('services').length === 0);
    assert.equal(rows('nodes').length, 3);
  });
});
