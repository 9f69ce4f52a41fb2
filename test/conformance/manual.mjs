// Runs the console examples of the manual with the built program, each page in a folder of its own. A command has to succeed, and
// has to print the lines that the page shows below it. The context `prod` is a simulated swarm, so its output isn't compared.
import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { files, root } from '../../scripts/lib.mjs';

const stack = 'services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n';

/** The input files that the manual's examples refer to. */
const inputs = {
  'stack.yml': stack,
  'base.yml': stack,
  'compose.yaml': stack,
  'prod.yml': 'services:\n  web:\n    deploy: {replicas: 3}\n',
  'cluster.yml': 'nodes:\n  - {name: swarm-1, role: manager}\n',
  Dockerfile: 'FROM nginx:1.27\n',
  'deploy.sh': 'docker stack deploy -c stack.yml shop\n',
  'tutorial.sh': 'docker swarm init\ndocker node ls\n',
  'nodes.txt': 'old\n',
  'NAME.swarmbook.md':
    '# A\n\n## B\n\n```sh\ndocker service create --name web nginx\n```\n\n<!-- expect\nrunning: {web: 1}\n-->\n',
};

/** Returns a page's examples. Each is a list of commands with the output that the page shows. */
function examplesOf(page) {
  const text = fs.readFileSync(path.join(root, page), 'utf8');
  const fence = /^```(\w*).*\n([\s\S]*?)^```/gm;
  const blocks = [...text.matchAll(new RegExp(`${fence.source}|(?<=\\n\\n)(?: {4}.*\\n|\\n(?= {4}))+`, 'gm'))]
    .filter(([, language]) => [undefined, 'sh', 'console'].includes(language))
    .map(([indented, , fenced]) => (fenced ?? indented.replace(/^ {4}/gm, '')).trim())
    .filter((block) => /^(\$ |(swarmscope|docker|export|npm install) )/.test(block));
  return blocks.map((block) => {
    if (!block.startsWith('$ ')) return block.split(/(?<![\\|])\n/).map((command) => ({ command, shown: [] }));
    return block.split(/^\$ /m).flatMap((part) => {
      const [command, ...shown] = part.trim().split('\n');
      return command ? [{ command, shown }] : [];
    });
  });
}

const base = fs.mkdtempSync(path.join(os.tmpdir(), 'manual-'));
const program = `swarmscope() { exec '${process.execPath}' '${root}/dist/swarmscope.js' "$@"; }\n`;

/** Starts a command line. `swarmscope` runs in the real shell, and all other commands in the built-in one. */
function start(command, cwd, env) {
  const line = command.startsWith('swarmscope ')
    ? command
    : `swarmscope sh ${env.DOCKER_HOST ? '--host "$DOCKER_HOST"' : ''} -c "set -e; $0"`;
  const child = spawn('sh', ['-c', program + line, command], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  const isServer = command.startsWith('swarmscope serve');
  const ready = isServer ? Promise.race([ended, once(child.stdout, 'data').then(() => ({ code: 0, output }))]) : ended;
  const stop = () => {
    child.kill();
    return ended;
  };
  return { ready, stop };
}

/** Makes a folder with the inputs, and an environment that can't reach the user's engines or settings. */
function sandbox(name) {
  const cwd = path.join(base, name, 'work');
  fs.cpSync(path.join(root, 'examples'), path.join(cwd, 'examples'), { recursive: true });
  for (const [file, text] of Object.entries(inputs)) fs.writeFileSync(path.join(cwd, file), text);
  const home = path.join(base, name, 'home');
  for (const [Name, Host] of Object.entries(contexts)) {
    const context = path.join(home, '.docker/contexts/meta', createHash('sha256').update(Name).digest('hex'));
    fs.mkdirSync(context, { recursive: true });
    fs.writeFileSync(path.join(context, 'meta.json'), JSON.stringify({ Name, Endpoints: { docker: { Host } } }));
  }
  return { cwd, env: { PATH: process.env.PATH, HOME: home, XDG_CACHE_HOME: path.join(base, 'cache') } };
}

const prod = `unix://${base}/prod.sock`;
const contexts = { prod, 'swarm-2': `unix://${base}/2.sock`, 'swarm-3': `unix://${base}/3.sock` };
const counts = { passed: 0, failed: 0 };

/** Returns the reason why an example failed, or undefined if it passed. */
function mistakeOf({ command, shown }, { code, output }) {
  const isCompared = !command.includes('--context');
  const missing = isCompared ? shown.filter((line) => !output.includes(line.trim())) : [];
  if (missing.length > 0) return `it doesn't print: ${missing.join('\n')}`;
  const showsError = isCompared && shown.some((line) => /\berror\b/.test(line));
  return (code !== 0) === showsError ? undefined : `its status is ${code}`;
}

/** Gives a page's folder the state that its examples start from. */
const preparations = {
  // Some of these stacks do harm on purpose.
  'docs/check.md': ({ cwd }) => fs.rmSync(path.join(cwd, 'examples/network'), { recursive: true }),
  'docs/ci.md': ({ env }) => Object.assign(env, { PROD: prod }),
  'docs/convert.md': ({ cwd }) => fs.rmSync(path.join(cwd, 'stack.yml')),
  'docs/plan.md': (place) => {
    const git = (...args) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], place);
    git('init', '-q');
    git('add', '.');
    git('commit', '-qm', 'Start');
    git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  },
};

/** Matches a block that the reader saves under the name after `file=`. */
const savedFile = /^```\w+ file=(\S+)\n([\s\S]*?)^```/gm;

async function runPage(page, examples) {
  const { cwd, env } = sandbox(path.basename(page, '.md'));
  fs.copyFileSync(path.join(base, 'prod.json'), path.join(cwd, 'prod.json'));
  preparations[page]?.({ cwd, env });
  for (const [, file, text] of fs.readFileSync(path.join(root, page), 'utf8').matchAll(savedFile))
    fs.writeFileSync(path.join(cwd, file), text);

  const started = [];
  for (const example of examples) {
    const all = example.map(({ command }) => command).join('\n');
    // An example that doesn't call `swarmscope` runs as one script on its own swarm. In the other examples, `prod`
    // stands for the user's engine.
    const usesProgram = all.includes('swarmscope ');
    const steps = usesProgram ? example : [{ command: all, shown: [] }];
    for (const step of steps.filter(({ command }) => !command.startsWith('npm '))) {
      const [, host] = /^export DOCKER_HOST=(\S+)\n?/.exec(step.command) ?? [];
      const [, file] = /^cat (\S+)$/.exec(step.command) ?? [];
      if (host) env.DOCKER_HOST = host.replace('$PWD', cwd);
      if (file) fs.writeFileSync(path.join(cwd, file), `${step.shown.join('\n')}\n`);
      const running = start(step.command, cwd, usesProgram ? { DOCKER_HOST: prod, ...env } : env);
      started.push(running);
      const result = await running.ready;
      const mistake = mistakeOf(step, result);
      counts[mistake ? 'failed' : 'passed']++;
      if (mistake) console.log(`FAILED ${page}: ${step.command}\n${mistake}\n${result.output}`);
    }
  }
  await Promise.all(started.map(({ stop }) => stop()));
}

const { cwd, env } = sandbox('prod');
const server = start(`swarmscope serve --host ${Object.values(contexts).join(' --host ')}`, cwd, env);
try {
  await server.ready;
  await start('docker stack deploy --detach=false -c stack.yml shop', cwd, { ...env, DOCKER_HOST: prod }).ready;
  await start(`swarmscope snapshot --context prod -o ${base}/prod.json`, cwd, env).ready;
  const pages = ['README.md', ...files('docs', (file) => /^docs\/[^/]+\.md$/.test(file))];
  const waiting = pages.map((page) => [page, examplesOf(page)]).filter(([, examples]) => examples.length > 0);
  const lane = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) await runPage(...next);
  };
  await Promise.all([lane(), lane(), lane()]);
} finally {
  await server.stop();
  fs.rmSync(base, { recursive: true, force: true });
}
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 ? 1 : 0;
