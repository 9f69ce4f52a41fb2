// Tests how applications handle signals, close their ports and exit.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const write = (name: string, text: string) => fs.writeFileSync(path.join(cwd, name), text);

const stop = 'SECONDS=0; docker stop app > /dev/null; echo "$(docker wait app) after $SECONDS"; docker logs app 2>&1';

/** Builds the folder's image, starts a container, and returns the output of a script that runs next. */
async function started(dockerfile: string, script: string, options = ''): Promise<string> {
  write('Dockerfile', dockerfile);
  const start = `docker run -d --name app -p 80:80 -p 81:81 ${options} app > /dev/null`;
  return (await run(`docker build -q -t app . > /dev/null; ${start}; sleep 5\n${script}`)).out;
}

function inNode(program: string, script: string, { command = '"node", "app.js"', options = '' } = {}) {
  write('app.js', `const http = require('http');\n${program}`);
  return started(`FROM node:22\nWORKDIR /app\nRUN npm install pg redis\nCOPY . .\nCMD [${command}]`, script, options);
}

const server = "const server = http.createServer((_, response) => response.end('up\\n')).listen(80);";

it('a Node server runs its signal handlers, and exits when it has nothing left to do', async () => {
  const program = `${server}
process.on('SIGHUP', (name) => console.log(name));
process.once('SIGTERM', () => {
  server.close(() => console.log('closed'));
  setTimeout(() => console.log('drained'), 2000);
  setTimeout(() => process.exit(1), 8000).unref();
});`;
  expect(await inNode(program, `docker kill -s HUP app; curl -s localhost; ${stop}`)).toBe(
    'app\nup\n0 after 2\nSIGHUP\nclosed\ndrained\n',
  );
});

it("a Node server exits with its SIGTERM handler's code, even if it uses an unsimulated package", async () => {
  const program = `require('pino'); ${server} process.on('exit', console.log).on('SIGTERM', () => process.exit(4));`;
  expect(await inNode(program, stop)).toBe('4 after 0\n4\n');
});

it('docker stop has to kill a Node server without a SIGTERM handler, unless it runs under --init or npm', async () => {
  expect(await inNode(server, stop)).toBe('137 after 10\n');
  expect(await inNode(server, stop, { options: '--init' })).toBe('143 after 0\n');
  write('package.json', '{"name": "shop", "version": "1.2.0", "scripts": {"start": "node app.js"}}');
  expect(await inNode(server, stop, { command: '"npm", "start"' })).toMatch(
    /^1 after 0\n\n> shop@1.2.0 start\n> node app.js\n\nnpm error path \/app\n.*signal SIGTERM\n/s,
  );
});

it('a Node program serves two ports with separate servers, and can close one of them', async () => {
  const program = `${server}
http.createServer((_, response) => {
  server.close();
  response.setHeader('up', Math.round(process.uptime()));
  require('fs').createReadStream('page.txt').pipe(response);
}).listen(81);`;
  write('page.txt', 'page\n');
  const script = "curl -s localhost; curl -si localhost:81 | grep -io '^up: .\\|page'; curl -s localhost || echo gone";
  expect(await inNode(program, script)).toMatch(/^up\nup: 5\npage\ngone\n$/i);
});

it('an uncaught error ends a Node server, unless the simulation may have caused it', async () => {
  const failing = (code: string) =>
    `http.createServer((_, response) => { response.end(); setTimeout(() => { ${code} }, 100); }).listen(80);`;
  const script =
    "curl -s localhost; sleep 1; docker inspect -f '{{.State.Status}} {{.State.ExitCode}}' app; docker logs app 2>&1";
  expect(await inNode(failing("throw new Error('boom')"), script)).toMatch(/^exited 1\nError: boom\n +at .*app.js/);
  expect(await inNode(failing('process.ofTomorrow()'), script)).toBe('running 0\n');
  expect(await inNode("throw new Error('no URL')", script)).toMatch(/^exited 1\nError: no URL\n/);
});

function inGo(imports: string, main: string, flags = '') {
  write(
    'main.go',
    `package main\nimport (${imports})\nvar version, note string\nvar day = "none"\nfunc main() {\n${main}\n}`,
  );
  return started(
    `FROM golang\nWORKDIR /src\nCOPY main.go .\nRUN go build ${flags} -o /app main.go\nCMD ["/app"]`,
    stop,
  );
}

it('a Go program gets its -ldflags -X values, and exits with 2 on an unhandled SIGTERM', async () => {
  const main = 'fmt.Println(version, note, day)\nhttp.ListenAndServe(":80", nil)';
  const flags = `-ldflags="-s -X main.version=1.4 -X 'main.note=a b' -X=main.day=today"`;
  expect(await inGo('"fmt"\n"net/http"', main, flags)).toBe('2 after 0\n1.4 a b today\n');
});

it.each([
  [
    'quit := make(chan os.Signal, 1)\nsignal.Notify(quit, os.Interrupt, syscall.SIGTERM)\nfmt.Println(<-quit)',
    'terminated\n',
  ],
  ['ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)\n<-ctx.Done()', ''],
])('a Go server shuts down gracefully on SIGTERM: %s', async (wait, said) => {
  const imports = 'context fmt net/http os os/signal syscall time'.replace(/\S+ ?/g, (name) => `"${name.trim()}"\n`);
  const main = `server := &http.Server{Addr: ":80"}
go func() { fmt.Println(server.ListenAndServe() == http.ErrServerClosed) }()
${wait}
server.Shutdown(context.Background())
time.Sleep(3 * time.Second)`;
  expect(await inGo(imports, main)).toBe(`0 after 3\n${said}true\n`);
});

it("a Python server runs its SIGTERM handler, and exits with that handler's code", async () => {
  write(
    'bye.py',
    `import flask, signal, sys, time
def bye(number, frame):
    time.sleep(2)
    print("bye", flush=True)
    sys.exit(3)
signal.signal(signal.SIGTERM, bye)
flask.Flask(__name__).run(host="0.0.0.0", port=80)`,
  );
  const out = await started('FROM python:3\nRUN pip install flask\nCOPY bye.py .\nCMD ["python", "bye.py"]', stop);
  expect(out).toMatch(/^3 after 2\n.*^bye$/ms);
});

it('Uvicorn exits at once on SIGTERM, also when a program starts it with uvicorn.run', async () => {
  write('api.py', 'import fastapi, uvicorn\nuvicorn.run(fastapi.FastAPI(), port=80)');
  const out = await started(
    'FROM python:3\nRUN pip install fastapi uvicorn\nCOPY api.py .\nCMD ["python", "api.py"]',
    stop,
  );
  expect(out).toMatch(/^0 after 0\n.*Finished server process/s);
});

it('Gunicorn exits at once on SIGTERM', async () => {
  write('web.py', 'from flask import Flask\napp = Flask(__name__)\n');
  const dockerfile =
    'FROM python:3\nRUN pip install flask gunicorn\nCOPY web.py .\nCMD ["gunicorn", "-b", ":80", "web:app"]';
  expect(await started(dockerfile, stop)).toMatch(/^0 after 0\n/);
});

it.each([0, 3_600])('a health check detects an application that starts failing after %i seconds', async (pause) => {
  const program = `let status = 200;
http.createServer(({ url }, response) => response.writeHead(url === '/break' ? (status = 500) : status).end()).listen(80);`;
  const health = "docker inspect -f '{{.State.Health.Status}}' app";
  const options = "--health-cmd 'curl -f localhost' --health-interval 2s";
  expect(
    await inNode(program, `sleep ${pause}; ${health}; curl -s localhost/break; sleep 7; ${health}`, { options }),
  ).toBe('healthy\nunhealthy\n');
});

it('an unhandled top-level rejection ends Node, and a Redis client retries until its server is up', async () => {
  const ended = 'docker wait app; docker logs app 2>&1 | head -3';
  const page = 'console.log(`a;\nb();`);';
  expect(
    await inNode(
      `${server}\n${page}\n(async () => { await new (require('pg').Client)({ host: 'db' }).connect(); })();`,
      ended,
    ),
  ).toBe('1\na;\nb();\nError: getaddrinfo ENOTFOUND db\n');
  const waits = `require('redis').createClient().on('error', () => {}).connect().then(() => console.log('there'));`;
  const late = 'docker run -d --network container:app redis > /dev/null; sleep 5; docker logs app';
  expect(await inNode(`${server}\n${waits}`, late)).toBe('there\n');
});

it('a Node server exits on a syntax error or undefined variable, but not on a missing Node global', async () => {
  const asked = 'curl -s localhost; docker ps -a --format {{.State}}; docker logs app 2>&1 | head -1';
  expect(await inNode(`${server} (`, asked)).toMatch(/^exited\nSyntaxError: /);
  const serving = (text: string) => inNode(`http.createServer((_, to) => to.end(${text})).listen(80);`, asked);
  expect(await serving('os.hostname()')).toBe('exited\nReferenceError: os is not defined\n');
  expect(await serving('navigator.platform')).toMatch(/doesn't know the pages.*\nrunning\n$/);
});

it('a Node server gets its arguments, preloaded modules and --env-file variables', async () => {
  write('.env', 'A=1');
  write('other.env', 'B=2');
  const program = `const told = [process.env.A, process.env.B, process.argv[3], new Date(0).toLocaleString(), (1234.5).toLocaleString()];
http.createServer((_, to) => to.end(told.join(' | '))).listen(process.argv[2]);`;
  const command = '"node", "-r", "dotenv/config", "--env-file=other.env", "app.js", "81", "blue"';
  expect(await inNode(program, 'curl -s localhost:81', { command })).toBe(
    '1 | 2 | blue | 1/1/1970, 12:00:00 AM | 1,234.5',
  );
});

it('an app from docker load runs, keeps its connection to one Redis task, and exits on SIGINT', async () => {
  write(
    'app.py',
    `import flask, redis
app, store = flask.Flask("a"), redis.Redis(host="store")
app.route("/")(lambda: str([store.incr("n") for _ in range(4)]))
app.run(host="0.0.0.0", port=80)`,
  );
  write('Dockerfile', 'FROM python:3-slim\nRUN pip install flask redis\nCOPY app.py .\nCMD ["python", "app.py"]');
  const { out } =
    await run(`{ docker network create -d overlay --attachable net; docker service create --name store --replicas 2 --network net redis
docker build -t app .; docker save app | ssh swarm-2 docker load; ssh swarm-2 docker run -d --name app --network net -p 80:80 app; } > /dev/null
sleep 3; curl -s swarm-2; ssh swarm-2 'docker kill -s INT app; docker wait app'`);
  expect(out).toBe('[1, 2, 3, 4]app\n0\n');
});

it('a Flask server exits on a syntax error, and answers an exception with its error handler', async () => {
  const { out } = await run(`cat > good.py <<'END'
import json
from flask import Flask
app = Flask(__name__)
@app.errorhandler(500)
def sorry(error):
    return json.dumps(json.loads(json.dumps("é😀"))), 503
@app.route("/")
def home():
    raise RuntimeError("broken")
app.run(host="0.0.0.0")
END
sed 's/home():/home()/' good.py > bad.py
for name in good bad; do
  printf 'FROM python:3.12-slim\\nRUN pip install flask\\nCOPY %s.py app.py\\nCMD python app.py' $name | docker build -qt $name -f - .
done > /dev/null
docker run -d -p 80:5000 good > /dev/null; curl -sw ' %{http_code}\\n' localhost; docker run bad 2>&1 | tail -3; echo \${PIPESTATUS[0]}`);
  expect(out).toBe(
    '"\\u00e9\\ud83d\\ude00" 503\n  File "/app.py", line 8\n    def home()\nSyntaxError: invalid syntax\n1\n',
  );
});
