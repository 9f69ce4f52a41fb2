// Tests how Node programs see their network and their files.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();

/**
 * Builds an image from these files, runs it as a service with two tasks, and returns the output of a script that runs
 * next.
 */
async function served(files: Readonly<Record<string, string>>, command: string, script: string): Promise<string> {
  const Dockerfile = `FROM node:22\nWORKDIR /app\nRUN npm install -g serve http-server\nCOPY . .\nCMD ${command}`;
  for (const [name, text] of Object.entries({ ...files, Dockerfile })) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    fs.writeFileSync(path.join(cwd, name), text);
  }
  const { out } =
    await run(`{ docker build -t app .; docker network create -d overlay net; echo x | docker secret create key -
    docker service create --name app --replicas 2 --constraint node.id==$(docker node inspect self -f '{{.ID}}') \\
      --network net --secret key -p 80:80 app; } > /dev/null 2>&1\n${script}`);
  return out;
}

/**
 * Returns the response of a server that serves an expression's value. `npm start` finds its `server.js` without a start
 * script.
 */
function answerOf(expression: string, host = ''): Promise<string> {
  const program = `require('http').createServer(async (request, response) =>
    response.end(JSON.stringify(await (async () => ${expression})()))).listen(80${host});`;
  return served({ 'server.js': program, 'package.json': '{"main": "index.js"}' }, 'npm start', 'curl -s localhost');
}

it("a Node program resolves its service's tasks by DNS, and lists its secrets", async () => {
  const expression = `[
    (await require('dns/promises').resolve4('tasks.app')).length,
    await new Promise((done) => require('dns').lookup('nobody', ({ message }) => done(message))),
    await require('fs/promises').readdir('/run/secrets'),
    require('fs').statSync('/run/secrets/key').size,
    await require('timers/promises').setTimeout(5, 'later')]`;
  expect(await answerOf(expression)).toBe('[2,"getaddrinfo ENOTFOUND nobody",["key"],2,"later"]');
});

it('a Node server that listens on its host name refuses connections to 127.0.0.1', async () => {
  const ask = `docker exec $(docker ps -q | head -1) sh -c 'for host in 127.0.0.1 $(hostname); do curl -s $host || echo $?; done'`;
  const server = (host: string) => ({
    'server.js': `require('http').createServer((_, response) => response.end('ok ')).listen(80, ${host});`,
  });
  expect(await served(server('process.env.HOSTNAME'), 'node server.js', ask)).toBe('7\nok ');
  expect(await served(server("'0.0.0.0'"), 'node server.js', ask)).toBe('ok ok ');
  const started = `docker exec -d $(docker ps -q | head -1) node server.js; sleep 3; ${ask}`;
  expect(await served(server('process.env.HOSTNAME'), 'sleep 9999', started)).toBe('7\nok ');
});

it("Node reports a connection's addresses as IPv4-mapped IPv6, unless it listens on 0.0.0.0", async () => {
  const expression = "['remoteAddress', 'localAddress', 'localPort'].map((name) => request.socket[name])";
  expect(await answerOf(expression)).toMatch(/^\["::ffff:10\.0\.0\.\d","::ffff:10\.0\.0\.\d+",80]$/);
  expect(await answerOf(expression, ", '0.0.0.0'")).toMatch(/^\["10\.0\.0\.\d","10\.0\.0\.\d+",80]$/);
});

it("fetch and http.get report an unreachable server with Node's error messages", async () => {
  const expression = `[
    await fetch('http://nobody', { signal: AbortSignal.timeout(500) }).catch(({ message, cause }) => [message, cause.code]),
    await new Promise((done) => require('http').get('http://127.0.0.1:9').setTimeout(500).on('error', ({ message }) => done(message)))]`;
  expect(await answerOf(expression)).toBe('[["fetch failed","ENOTFOUND"],"connect ECONNREFUSED 127.0.0.1:9"]');
});

it.each([
  ['["serve", "-s", "site", "-l", "80"]', /^start\nb\nstart\n$/],
  ['npx http-server -p 80 site', /^start\nb\n.*doesn't know the pages/],
])('%s serves the files of a folder', async (command, pages) => {
  const files = { 'site/index.html': 'start\n', 'site/b.txt': 'b\n' };
  expect(await served(files, command, 'curl -s localhost localhost/b.txt localhost/none')).toMatch(pages);
});

it('a Node program runs child processes, and lists all network interfaces of its task', async () => {
  const expression = `[
    String(require('child_process').execSync('echo a')),
    await require('util').promisify(require('child_process').exec)('exit 3').catch(({ code }) => code),
    Object.keys(require('os').networkInterfaces()).sort()]`;
  expect(await answerOf(expression)).toBe('["a\\n",3,["eth0","eth1","eth2","lo"]]');
});
