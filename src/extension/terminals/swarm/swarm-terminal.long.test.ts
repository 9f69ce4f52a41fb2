// Tests typing into the Swarm terminal.

import fs from 'node:fs';
import os from 'node:os';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import type { TestSimulation } from '../../../../test/testing/simulation';
import { openSimulation } from '../../../../test/testing/simulation';
import { EngineClient } from '../../../client/engine-client';
import { EngineApiError } from '../../../client/transport';
import { History } from '../../../simulation/unix/line-editor/history';
import type { EditedFile } from '../../../terminal/shell/machine';
import type { ClientOptions } from '../../../views/session';
import { dailyAliases } from '../../aliases/daily';
import type { App } from '../../app';
import { editor, workspace } from '../../testing/fake-editor';

vi.mock('vscode', () => import('../../testing/fake-editor'));
const user = vi.hoisted(() => ({ edit: async (_: EditedFile) => {} }));
vi.mock('./edited-files', () => ({ editInTab: (file: EditedFile) => user.edit(file) }));

const { SwarmTerminal } = await import('./swarm-terminal');
// The shell takes long to compile. Here, that time counts against no test's limit.
await import('./shell-bundle');

let simulation: TestSimulation;
let terminal: InstanceType<typeof SwarmTerminal>;
let another: (node?: string) => InstanceType<typeof SwarmTerminal>;
let shown = '';
const storage = folderWith({});
const faults: unknown[] = [];
/** The mock real swarm. The editor shows it while `name` is set, and `asked` collects its requests. */
const real = { name: undefined as string | undefined, asked: [] as string[], listeners: new Set<() => void>() };
const labListeners = new Set<(path: string) => void>();
/** While the editor shows the past, only clients created with `present` reach the simulation. */
const past = { isShown: false };

beforeAll(async () => {
  simulation = await openSimulation({ speed: 20 });
  const refuse = async ({ method, path }: { method: string; path: string }) => {
    real.asked.push(`${method} ${path}`);
    throw new EngineApiError(404, 'refused');
  };
  const realEngine = { label: 'prod', request: refuse, open: refuse, hijack: refuse, close() {} };
  const present = (name = 'swarm-1', options: ClientOptions = {}) => {
    const isOther = (past.isShown && !options.present) || (real.name && !options.simulated);
    return new EngineClient(isOther ? realEngine : simulation.transportFor(name));
  };
  const swarm = { transportFor: (name = 'swarm-1') => simulation.transportFor(name) };
  const app = {
    client: present(),
    session: { client: present, clientForCommand: present, clock: simulation.clock, simulation: async () => swarm },
    readOnly: true,
    start: async () => {},
    get real() {
      return real.name;
    },
    onWillSwitch(listener: () => void) {
      real.listeners.add(listener);
      return { dispose: () => real.listeners.delete(listener) };
    },
    onDidChangeLab(listener: (path: string) => void) {
      labListeners.add(listener);
      return { dispose: () => labListeners.delete(listener) };
    },
    log: { error: (error: unknown) => faults.push(error), show() {} },
    context: { globalStorageUri: { fsPath: storage } },
  } as unknown as App;
  const history = new History({ load: () => [], save: () => {} });
  another = (node = 'swarm-1') =>
    new SwarmTerminal({
      app,
      node,
      cwd: os.tmpdir(),
      history,
      aliases: () => ({ drit: 'docker exec -it', greet: 'echo "<$1>" # it\'s polite' }),
    });
  terminal = another();
  terminal.onDidWrite((text: string) => {
    shown += text;
  });
  terminal.open({ columns: 100, rows: 30 });
});
afterAll(async () => {
  terminal.close();
  await simulation.close();
});

/** Types text, and waits until the following output matches `answer`. */
async function type(text: string, answer: RegExp): Promise<string> {
  shown = '';
  terminal.handleInput(text);
  return vi.waitFor(() => {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern strips terminal escape sequences
    const plain = shown.replace(/\x1b\][^\x07]*\x07|\x1b\[[0-9;?]*[@-~]/g, '');
    expect(plain).toMatch(answer);
    return plain;
  });
}
const prompt = /\$ $/;

it('the terminal runs input typed before its shell has loaded, and has its own DOCKER_CONFIG', async () => {
  const text = await type('echo "<$DOCKER_CONFIG>"; docker context ls -q\r', /default\r\n[\s\S]*\$ $/);
  expect(text).toContain(`<${storage}/docker>`);
  expect(faults).toEqual([]);
});

it('the terminal runs a block of a script, and returns its exit code', async () => {
  expect(await terminal.run('docker run -d --name web nginx > /dev/null 2>&1\nfalse')).toBe(1);
  await type('\r', prompt);
});

it('an alias with a comment runs in the terminal', async () => {
  await type('greet you\r', /<you>[\s\S]*\$ $/);
});

it('the line with which the talk’s script stops at a failure doesn’t end the terminal', async () => {
  const [guard] = /^.*set -e$/m.exec(fs.readFileSync('examples/talk/talk.sh', 'utf8'))!;
  expect(await terminal.run(`${guard}\nfalse\ntrue`)).toBe(0);
  await type('\r', prompt);
});

it('Tab completes the service after each alias that takes one', async () => {
  await type('docker service create -d -q --name storefront nginx\r', /\w{25}\r\n[\s\S]*\$ $/);

  for (const { name } of dailyAliases().filter(({ operands }) => operands.startsWith('SERVICE'))) {
    await type(`${name} storef\t`, /ront /);
    await type('\x03', prompt);
  }
  await type('docker service rm storefront\r', /\nstorefront\r\n[\s\S]*\$ $/);
});

it.each([
  ['docker run', 'docker run -it --name box alpine sh\r'],
  ['docker exec', 'docker exec -it web sh\r'],
  ['an alias of it', 'drit web sh\r'],
  ['docker attach', 'docker attach box\r'],
])('API-60: Ctrl-P Ctrl-Q detaches from %s, and the container keeps running', async (_, command) => {
  // Attaching to a shell again prints no prompt.
  await type(command, command.includes('attach') ? /attach box\r\n$/ : /\/ # $|# $/);
  await type('\x10\x11', prompt);
  expect(await type('docker ps --format "{{.Names}}" | sort | xargs\r', /\n[\s\S]*\$ $/)).toContain('box web');
});

it('API-60: docker exec --detach-keys replaces the default detach keys', async () => {
  await type('docker exec -it --detach-keys ctrl-x,q web sh\r', /# $/);
  await type('\x10\x11', /.*/);
  await type('\x18q', prompt);
});

it("a container on the first machine can read a bind-mounted file of the user's computer", async () => {
  const folder = folderWith({});
  fs.writeFileSync(`${folder}/my.conf`, 'from the editor\n');
  const text = await type(`docker run --rm -v ${folder}/my.conf:/c alpine cat /c\r`, /from the editor\r\n[\s\S]*\$ $/);
  expect(text).toContain('from the editor');
});

it('containers can write to the workspace only if it is trusted and writeFiles is on', async () => {
  const folder = folderWith({});
  Object.assign(workspace, { workspaceFolders: [{ uri: { scheme: 'file', fsPath: folder } }] });
  const touch = (name: string) => terminal.run(`docker run --rm -v ${folder}:/d alpine touch /d/${name}`);
  await touch('by-default');
  editor.settings.writeFiles = true;
  await touch('allowed');
  workspace.isTrusted = false;
  await touch('untrusted');
  workspace.isTrusted = true;
  editor.settings.writeFiles = false;
  await touch('off-again');
  expect(fs.readdirSync(folder)).toEqual(['allowed']);
});

it("two terminals share the machines' system files, but not their jobs", async () => {
  const unit = String.raw`printf '[Service]\nExecStart=/bin/sleep 1000\n' > /etc/systemd/system/s.service`;
  await terminal.run(`${unit}; apt-get install -y nginx; systemctl start s; echo '0 0 1 1 * true' | crontab -`);
  await terminal.run(
    `ssh swarm-2 'echo far > /srv/far'; mkdir /shop; cd /shop; echo a | tee gone key > log; chmod 600 key`,
  );
  const second = another();
  second.open({ columns: 100, rows: 30 });
  expect(await second.run('[ "$(cat /shop/log; ssh swarm-2 cat /srv/far)" = $\'a\\nfar\' ]')).toBe(0);
  expect(await second.run('systemctl cat s && ! systemctl is-active s && ! crontab -l')).toBe(0);
  expect(await second.run('systemctl is-active nginx && systemctl stop nginx && ! curl localhost')).toBe(0);
  await second.run("echo b >> /shop/log; rm /shop/gone; ssh swarm-2 'echo near > /srv/far'");
  second.close();
  const look = 'echo "<$(ls; cat log; stat -c %a key; ssh swarm-2 cat /srv/far)>" | xargs; cd -\r';
  expect(await type(look, />\r\n[\s\S]*\$ $/)).toContain('<key log a b 600 near>');
  await terminal.run('systemctl stop s; crontab -r');
});

const lab = () => new EngineClient(simulation.transportFor('swarm-1')).lab;
const output = async (command: string) =>
  /<(.*)>\r\n/.exec(
    (await type(`echo "<$({ ${command}; } 2>&1 | xargs)>"\r`, /\n<.*>\r\n[\s\S]*\$ $/)).split(/\n(?=<)/).at(-1)!,
  )![1];

it("after a rewind or reset, the terminal shows the machines' files as they were at that time", async () => {
  const folder = folderWith({});
  fs.writeFileSync(`${folder}/f`, 'mine\n');
  const mounted = `docker run --rm -v ${folder}/f:/f alpine cat /f`;
  const write = (text: string) =>
    `echo ${text} | tee /data/${text} > /data/both; ssh swarm-2 'echo ${text} > /srv/far'`;
  await terminal.run(
    `mkdir /data; ${write('early')}; chmod 600 /data/early; echo '0 0 1 1 * true' | crontab -; sleep 1`,
  );
  await terminal.run('docker pull alpine');
  const { now } = await lab().clock();
  await terminal.run(`sleep 1; ${write('late')}; mkdir -p /data/deep/er; ${mounted}`);
  await lab().rewind(now);
  expect(await output('ls /data; cat /data/both; stat -c %a /data/early; ssh swarm-2 cat /srv/far')).toBe(
    'both early early 600 early',
  );
  expect(await output(`crontab -l | wc -l; ${mounted}`)).toBe('1 mine');
  await lab().reset();
  expect(await output(`docker pull -q alpine > /dev/null; ${mounted}; crontab -l`)).toMatch(/^mine no crontab/);
  expect(await output('ssh swarm-2 ls /srv; [ -e /data ] || echo none')).toBe('none');
  // The new machine's change counter restarts at zero.
  await terminal.run('docker run --rm -v /data:/d alpine touch /d/new');
  expect(await output('ls /data')).toBe('new');
});

it('files written in a terminal are saved in the present, even while the editor shows the past', async () => {
  past.isShown = true;
  await terminal.run('echo now > /data/f');
  past.isShown = false;
  expect((await lab().writtenFiles('swarm-1', 0, undefined, 'test')).others).toMatchObject({
    '/data/f': { text: 'now\n' },
  });
});

it('docker swarm init in an existing swarm prints a hint about the initialSwarm setting', async () => {
  expect(await type('docker swarm init\r', /daemon[\s\S]*\$ $/)).toMatch(/\r\n# .*swarmscope\.initialSwarm/);
});

it('machines created by docker-machine and multipass are visible in other terminals', async () => {
  const second = another();
  second.open({ columns: 100, rows: 30 });
  await second.run(
    'docker-machine create -d amazonec2 --engine-label a=b d1; multipass launch -n m1; multipass delete m1',
  );
  second.close();
  expect(await output("docker-machine ls --filter label=a=b -f '{{.DriverName}}'; docker-machine ssh d1 whoami")).toBe(
    'amazonec2 ubuntu',
  );
  expect(await output('docker-machine create d1; multipass list | grep -o Deleted')).toMatch(/already exists Deleted$/);
  expect(await output('multipass purge; docker-machine rm -f d1 > /dev/null; docker-machine ls -q')).toBe(
    'swarm-1 swarm-2 swarm-3',
  );
});

it('removing all machines spares the built-in ones, and hints explain taken names and addresses', async () => {
  const hints = async (command: string) =>
    (await type(`{ ${command}; } > /dev/null; echo end$?\r`, /end\d[\s\S]*\$ $/)).match(/^# .*/gm)?.join(' ');
  expect(await hints('for n in d1 d2 d3; do docker-machine create $n; done')).toMatch(/^# d2 has [\d.]+\.104, [^#]*$/);
  expect(await hints('docker-machine create swarm-2')).toContain('docker-machine rm -f swarm-1 swarm-2');
  await hints('multipass launch -n m1; multipass stop --all; multipass delete --all -p');
  await hints('n=3; docker-machine ls | grep $n');
  expect(await hints('docker-machine stop swarm-$n; docker-machine start swarm-$n')).toBeUndefined();
  await hints('all=$(docker-machine ls -q)');
  expect(await hints('docker-machine stop $all; docker-machine rm -f $all')).toMatch(/^# The built-in machines[^#]*$/);
  await hints('docker-machine ip swarm-3; docker-machine rm -f $(docker-machine ls -q); docker-machine ip swarm-2');
  expect(await output("docker-machine ls -f '{{.Name}} {{.State}}'")).toBe(
    'swarm-1 Running swarm-2 Running swarm-3 Running',
  );
});

it("the terminal's own machine can be stopped or deleted by name, and hints say how to get it back", async () => {
  await lab().addNode({ name: 'own', join: false });
  const own = another('own');
  let text = '';
  own.onDidWrite((more: string) => {
    text += more;
  });
  own.open({ columns: 100, rows: 30 });
  await own.run('multipass list | wc -l; multipass stop own; docker ps; multipass delete -p own; docker ps');
  await vi.waitFor(() => expect(text).toMatch(/docker-machine start own(?:[\s\S]*own, was removed){2}/));
  own.close();
});

it("a second terminal sees Vagrant's forwarded ports, a multipass machine's home and links in ~/.docker", async () => {
  await lab().reset();
  const folder = folderWith({});
  const lines = 'c.vm.box = "a"; c.vm.network "forwarded_port", guest: 2375, host: 4000';
  fs.writeFileSync(`${folder}/Vagrantfile`, `Vagrant.configure("2") { |c| ${lines} }`);
  const second = another();
  second.open({ columns: 100, rows: 30 });
  await second.run(`cd ${folder}; vagrant up; multipass launch -n m2; mkdir -p ~/.docker/t; ln -s t ~/.docker/l`);
  second.close();
  const name = "docker -H localhost:4000 info -f '{{.Name}}' 2>&1 | grep -om1 '^default\\|Cannot'";
  const looks = `${name}; multipass exec m2 -- ls | wc -l; readlink ~/.docker/l; ls -d ~/.docker/t | wc -l`;
  expect(
    await output(`cd ${folder}; ${looks}; for c in suspend resume halt; do vagrant $c > /dev/null; ${name}; done`),
  ).toBe('default 0 t 1 Cannot default Cannot');
  await lab().reset();
});

it('a second terminal sees the same boot time and boot ID on the same machine', async () => {
  const facts = 'uptime -s; cat /proc/sys/kernel/random/boot_id';
  await terminal.run(`{ ${facts}; } > /facts; sleep 2`);
  const later = another();
  later.open({ columns: 100, rows: 30 });
  expect(await later.run(`{ ${facts}; } | diff - /facts`)).toBe(0);
  later.close();
});

it('a shell reads a script from a pipe, a file or a here-document, and opens no prompt', async () => {
  const shells = ['sh', 'sudo bash', 'ssh -T swarm-2', 'ssh swarm-2 bash -s', 'docker-machine ssh swarm-2 sh'];
  const all = shells.map((shell) => `${shell} <<< 'echo $((6*7))'`).join('; ');
  expect(await output(`${all}; echo 'echo piped' | sh; read -p asked word <<< word`)).toBe('42 42 42 42 42 piped');
  await type("docker run -it --rm alpine sh -c 'echo echo in-\\$\\$ | sh; read -p asked:'\r", /\nin-\d+\r\nasked:$/);
  await type('\r', prompt);
});

it('the docker CLI inside a container works after a reset, and while the editor shows the past', async () => {
  await lab().reset();
  const run = 'docker run -q -v /var/run/docker.sock:/var/run/docker.sock';
  expect(await output(`${run} --rm docker:cli docker node ls -q | wc -l`)).toBe('3');
  await terminal.run(`${run} -d docker:cli sh -c 'sleep 5; docker volume create late'`);
  past.isShown = true;
  const { volumes } = new EngineClient(simulation.transportFor('swarm-1'));
  await vi.waitFor(async () => expect(await volumes.list()).toMatchObject([{ Name: 'late' }]));
  past.isShown = false;
});

it("a second terminal keeps the first one's bind mounts in sync, without overwriting a container's files", async () => {
  const folder = folderWith({});
  for (const name of ['edited', 'gone', 'theirs']) fs.writeFileSync(`${folder}/${name}`, 'old\n');
  await terminal.run(
    `docker run -d --name kept -v ${folder}:/d alpine sh -c 'echo its | tee /d/theirs > /d/made; sleep 1d'`,
  );
  await terminal.run('sleep 1');
  fs.writeFileSync(`${folder}/edited`, 'new\n');
  fs.rmSync(`${folder}/gone`);
  const [second, far] = [another(), another('swarm-2')];
  for (const one of [second, far]) one.open({ columns: 100, rows: 30 });
  const look = "docker exec kept sh -c 'cd /d; grep . *' | xargs";
  await second.run(`${look} > /seen`);
  await far.run(`docker run -q --rm -v ${folder}/edited:/f alpine cat /f > /seen`);
  for (const one of [second, far]) one.close();
  expect(await output('cat /seen; ssh swarm-2 cat /seen')).toBe('edited:new made:its theirs:its new');
});

it('files written in an SSH session are saved on the machine after each command, before logout', async () => {
  await type('ssh swarm-3\r', /swarm-3:~[$#] $/);
  await type('echo login > /srv/f\r', /\n.*swarm-3:~[$#] $/);
  const { others } = await lab().writtenFiles('swarm-3', 0, undefined, 'test');
  await type('exit\r', /swarm-1.*\$ $/);
  expect(others).toMatchObject({ '/srv/f': { text: 'login\n' } });
});

it("nano, vi and crontab -e save files on their shell's machine, with Unix line endings", async () => {
  user.edit = (file) => file.save(Buffer.concat([file.content, Buffer.from(`# a\r\n# ${file.path}`)]));
  await terminal.run("echo first > /srv/f; sudo nano /srv/f; ssh -t swarm-2 'cd /srv; vi +3 new'; crontab -e");
  expect(await output('cat /srv/f; ssh swarm-2 cat /srv/new; crontab -l | wc -l; crontab -r')).toBe(
    'first # a # /srv/f # a # /srv/new 2',
  );
  expect(await output('vim /none/f; vim -c wq f')).toMatch(/none does not exist vim: this shell opens files/);
});

it.each(['ssh-keygen -q', 'docker-machine rm swarm-3', 'docker secret create asked -'])(
  'Ctrl-C ends %s while it waits for input',
  async (command) => {
    await type(`echo go$?; ${command}\r`, /go\d/);
    await type('\x03', /\[130\] \$ $/);
  },
);

it('ssh-keygen, passwd and adduser prompt for a password without echoing it', async () => {
  const secret = async (answer: RegExp, typed = 'hush') =>
    expect(await type(`${typed}\r`, answer)).not.toContain('hush');
  await type('ssh-keygen -q -t ed25519 -f /srv/key\r', /passphrase\): $/);
  await secret(/again: $/);
  await secret(/aren't simulated[\s\S]*\$ $/);
  await type('sudo passwd bob\r', /New password: $/);
  await secret(/Retype new password: $/);
  await secret(/do not match[\s\S]*\[10\] \$ $/, 'hush2');
  await type('docker run -q --rm -it nginx adduser --gecos x bob\r', /New password: $/);
  await secret(/Retype new password: $/);
  await secret(/successfully[\s\S]*\$ $/);
  await type('docker run -q --rm -it alpine sh -c "vi f; exit"\r', /Type cat > f[\s\S]*\$ $/);
});

it("a login shell reads the simulated machine's .bashrc, shows prompts, and ends with logout", async () => {
  const folder = folderWith({});
  fs.writeFileSync(`${folder}/.bashrc`, 'echo REAL\n');
  expect(await type(`HOME=${folder} bash -l\r`, /\n.*[$#] $/)).not.toContain('REAL');
  await type('logout 3\r', /\[3\] \$ $/);
  const login = `(cd ${folder}; ssh swarm-3 'echo echo own >> .bashrc'; ssh swarm-3)\r`;
  expect(await type(login, /\nown\r\n.*swarm-3:~[$#] $/)).not.toContain('REAL');
  await type('sudo apt install nfs-common\r', /\[Y\/n\] $/);
  await type('n\r', /Abort[\s\S]*[$#] $/);
  await type('sudo ufw enable\r', /\(y\|n\)\? $/);
  await type('n\r', /Aborted[\s\S]*[$#] $/);
  await type('logout\r', /swarm-1.*\$ $/);
  await type('logout\r', /not login shell[\s\S]*\$ $/);
});

it("Start Over ends the terminal's background jobs", async () => {
  await terminal.run('sleep 1000 &');
  const changeLab = (path: string) => labListeners.forEach((listener) => void listener(path));
  changeLab('/lab/clock');
  expect(await output('jobs -p | wc -l')).toBe('1');
  changeLab('/lab/reset');
  await type('', /\$ $/);
  expect(await output('jobs -p | wc -l')).toBe('0');
});

function show(name: string | undefined): void {
  for (const listener of real.listeners) listener();
  real.name = name;
}

it('a terminal, its jobs and its containers stay with the simulation while the editor shows a real swarm', async () => {
  const loop = 'while :; do docker rm meant; sleep 1; done';
  await terminal.run(
    `docker run -d --name asker -v /var/run/docker.sock:/var/run/docker.sock docker:cli sh -c '${loop}'`,
  );
  await terminal.run(`${loop} &> /dev/null &`);
  show('prod');
  await type('\r', /swarm-1.*\$ $/);
  expect(await output('sleep 3; jobs -p | wc -l; docker rm -f asker; systemctl is-active docker')).toBe(
    '1 asker active',
  );
  expect(real.asked).toEqual([]);
});

it("a real swarm's terminal has its own Docker context, and stays read only in other contexts", async () => {
  fs.mkdirSync(`${storage}/docker`, { recursive: true });
  fs.writeFileSync(`${storage}/docker/config.json`, '{"currentContext":"stored"}');
  terminal.close();
  terminal = another();
  terminal.onDidWrite((text: string) => {
    shown += text;
  });
  terminal.open({ columns: 200, rows: 30 });
  await type('docker context show\r', /default\r\n[\s\S]*prod.*\$ $/);
  await terminal.run('docker context create far --docker host=unix://$DOCKER_CONFIG/none.sock');
  await type('docker context use far; echo "<$(docker context show)>"\r', /<far>\r\n[\s\S]*far.*\$ $/);
  // Another `--config` folder has its own current context.
  await type('echo "<$(docker --config $DOCKER_CONFIG/other context show)>"\r', /<default>[\s\S]*\$ $/);
  expect(await output('docker rm meant')).toContain('is read-only');
  await terminal.run('docker context use default');
  expect(fs.readFileSync(`${storage}/docker/config.json`, 'utf8')).toBe('{"currentContext":"stored"}');
});

it.each(['stage', undefined])(
  "switching from a real swarm to %s ends its terminal's commands, and blocks new ones",
  async (next) => {
    await type('echo go$?; sleep 1000\rdocker rm meant\r', /go\d/);
    const waiting = terminal.run('docker rm meant');
    await new Promise(setImmediate);
    real.asked.length = 0;
    show(next);
    expect(await waiting).toBe(130);
    await type('docker ps\r', /docker ps[\s\S]*This terminal belongs to prod[\s\S]*\$ $/);
    expect(real.asked).toEqual([]);
    show('prod');
    await terminal.run('docker ps');
    expect(real.asked).not.toEqual([]);
  },
);
