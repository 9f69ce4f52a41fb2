import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { cwd, run, printed, write } = emptyFolder();
const server = `cat > app <<'X'
import http.server, os, signal, sys, threading
class H(http.server.BaseHTTPRequestHandler):
  def do_GET(s):
    if s.path == '/': os._exit(9)
    if s.path == '/raise': raise ValueError('boom')
    if s.path == '/exit': sys.exit(5)
    s.send_response(200); s.end_headers(); s.wfile.write(b'%d ' % s.server.server_port); s.wfile.flush()
    if s.path == '/abort': os.abort()
    if s.path == '/kill': os.kill(os.getpid(), signal.SIGTERM)
    if s.path == '/timer': threading.Timer(1, lambda: os._exit(7)).start()
signal.signal(signal.SIGTERM, lambda *a: sys.exit(3))
threading.Timer(30, lambda: os._exit(1)).start()
http.server.HTTPServer(('', 80), H).serve_forever()
X
t() { docker run -dq --name py -v $PWD/app:/app -p 80:80 python:3.12-alpine python "\${@:2}" > /dev/null; sleep 2
  nc -z localhost 80; curl -s localhost/$1; echo $? $(docker wait py) $(docker logs py 2>&1 | grep ^Value); docker rm py > /dev/null; }`;
const helpers = `docker network create n > /dev/null; d() { docker run -dq --network n --name "$@" > /dev/null; }
  x() { docker exec "$@" 2>&1; }; r() { docker run -q --rm "$@" 2>&1; }`;
const lines = async (script: string) => (await run(`${helpers}\n${script}`)).out.trimEnd().split(/\r?\n/);
const begin = `docker network create n >/dev/null; d() { docker run -dq --network n --name "$@" >/dev/null; }
  q() { docker exec -e PGPASSWORD=x $1 psql -U postgres -Atq -c "$2" 2>&1; }`;

it('an http.server handler can exit the process, while an exception only closes the connection', async () => {
  const { out } = await run(`${server}
    for path in '' raise exit abort; do t "$path" -c "$(cat app)"; done; for path in raise kill timer; do t $path /app; done`);
  expect(out).toBe('52 9\n52 1 ValueError: boom\n52 5\n80 0 139\n52 1 ValueError: boom\n80 0 3\n80 0 7\n');
});

it('docker exec and a shell run a PHP file with its arguments', async () => {
  const said =
    await lines(`echo '<?php echo $argc, $argv[1], $_SERVER["argv"][0], file_get_contents("b"); exit(3);' > a.php
    echo '<?php sleep(1); exit(1);' > waits.php; echo ' b' > b
    printf 'FROM php:8-cli\\nWORKDIR /w\\nCOPY *.php /\\nCOPY b .\\n' | docker build -qt p -f - . > /dev/null; d pp p sleep 1d
    x pp php -d a=b -f /a.php x; echo $?; r p sh -c 'php /a.php y; echo $?'; r p php /a.php z; x pp php /waits.php`);
  expect(said).toEqual([
    '2x/a.php b',
    '3',
    '2y/a.php b',
    '3',
    '2z/a.php b',
    'php: is in the image, but what it does is not simulated',
  ]);
});

it('Express renders Handlebars views with their layout and partials', async () => {
  expect(
    await printed(`mkdir -p views/{layouts,partials}; echo '<main>{{{body}}}</main>' > views/layouts/main.handlebars
    printf '[{{this}}]' > views/partials/one.handlebars; printf '{{#each all}}{{> one}}{{/each}}' > views/home.handlebars
    echo "const app = require('express')(); app.engine('handlebars', require('express-handlebars').engine());
      app.set('view engine', 'handlebars'); app.get('/', (q, r) => r.render('home', { all: ['a', '<'] })); app.listen(80);" > app.js
    printf 'FROM node:20\\nWORKDIR /app\\nCOPY . .\\nRUN npm install express express-handlebars\\nCMD ["node", "app.js"]\\n' > Dockerfile
    docker build -q -t own . > /dev/null; start -p 80:80 own; curl -s localhost`),
  ).toBe('<main>[a][&lt;]</main>\n');
});

it("PHP's built-in server starts even if the file named by -f is missing", async () => {
  const script = `start -p 80:80 php:alpine php -f index.php -S 0.0.0.0:80; curl -s -o /dev/null -w '%{http_code}' localhost`;
  expect(await printed(script)).toBe('404');
});

it('Python supports isinstance with abstract types, and helpers from itertools and functools', async () => {
  const { out } = await run(`python3 - <<'E'
from collections.abc import Mapping, Iterable
from functools import lru_cache
from itertools import groupby, product
from operator import itemgetter
from types import SimpleNamespace
from typing import Sequence, cast
print(isinstance({}, Mapping), isinstance([], (Mapping, int)), isinstance("a", Sequence), isinstance(1, Iterable), cast(int, 2))
print([(key, len(list(all))) for key, all in groupby(["ab", "ac", "b"], itemgetter(0))], list(product("ab", [1])))
once = lru_cache(maxsize=None)(print)
once(SimpleNamespace(a=3).a); once(3)
E`);
  expect(out).toBe("True False True False 2\n[('a', 2), ('b', 1)] [('a', 1), ('b', 1)]\n3\n");
});

it('nodemon, node --watch and pm2 keep running or give up like the real tools when their app exits', async () => {
  const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; code() { curl -so /dev/null -w '%{http_code} %{redirect_url}\\n' "$@"; }`;
  write({
    'w/fail.js': 'process.exit(1)',
    'w/done.js': '',
    'w/web.js': `require('http').createServer((q, s) => q.url === '/end' ? process.exit(1) : s.end('up\\n')).listen(80)`,
    'w/Dockerfile': 'FROM node:22\nRUN npm i -g nodemon pm2\nWORKDIR /w\nCOPY . .\n',
  });
  const { out } = await run(`${helpers}; docker build -qt w w > /dev/null
    d ca w nodemon -e js --no-colors fail.js; d cb w node --watch done.js; d cc w nodemon --exitcrash fail.js
    d cd w pm2-runtime fail.js; d ce -p 80:80 w pm2-runtime web.js; d cf -p 81:80 w nodemon web.js; sleep 15
    docker logs ca | tail -n 2; docker logs cb
    for port in 80 81; do curl -s localhost:$port/end; curl -s localhost:$port || echo closed; done
    docker exec cf sh -c 'echo >> web.js'; curl -s localhost:81; docker stop ca > /dev/null
    docker inspect -f '{{.State.Running}}:{{.State.ExitCode}}' c{a..f} | xargs`);
  expect(out.split('\n')).toEqual([
    '[nodemon] starting `node fail.js`',
    '[nodemon] app crashed - waiting for file changes before starting...',
    "Completed running 'done.js'",
    ...['up', 'closed', 'up', 'false:143 true:0 false:1 false:2 true:0 true:0', ''],
  ]);
});

it("Spring's health endpoint answers 503 until its database is reachable", async () => {
  const helpers = `d() { docker run -dq --name "$@" > /dev/null; }; code() { curl -so /dev/null -w '%{http_code} %{redirect_url}\\n' "$@"; }`;
  write({
    'j/build.gradle': "implementation 'spring-boot-starter-data-jpa', 'spring-boot-starter-actuator'",
    'j/src/main/resources/application.properties': 'spring.datasource.url=jdbc:postgresql://db/shop',
    'j/src/main/java/A.java':
      '@SpringBootApplication @RestController public class A { public static void main(String[] args) { SpringApplication.run(A.class, args); } @GetMapping("/") public String home() { return "a"; } }',
    'j/Dockerfile': 'FROM gradle\nWORKDIR /app\nCOPY . .\nCMD ["gradle", "bootRun"]\n',
  });
  const { out } = await run(`${helpers}; docker build -qt j j > /dev/null; docker network create n > /dev/null
    d cj --network n -p 80:8080 j; sleep 20; code localhost/actuator/health
    d db --network n -e POSTGRES_PASSWORD=a postgres; sleep 20; code localhost/actuator/health`);
  expect(out).toBe('503 \n200 \n');
});

it('FastAPI sends requests with httpx, and keeps its 404 page although it imports unsimulated numpy', async () => {
  fs.writeFileSync(
    `${cwd}/main.py`,
    `import httpx, numpy
from fastapi import FastAPI
app = FastAPI()
@app.get("/a")
async def a():
    async with httpx.AsyncClient(base_url="http://web", timeout=httpx.Timeout(5)) as client:
        answer = await client.get("/none")
    try:
        answer.raise_for_status()
    except httpx.HTTPStatusError as error:
        return [error.response.status_code, httpx.get("http://web").is_success]
@app.get("/b")
def b():
    try:
        httpx.post("http://web:81", json={})
    except httpx.RequestError as error:
        return str(error)
`,
  );
  const { out } =
    await run(`printf 'FROM python:3\\nRUN pip install fastapi uvicorn httpx numpy\\nCOPY main.py .' | docker build -qt api -f - . >/dev/null
    docker run -dq --name web nginx >/dev/null; docker run -dq --link web -p 80:8000 api uvicorn main:app --host 0.0.0.0 >/dev/null
    sleep 3; curl -s localhost/a localhost/b localhost/c`);
  expect(out).toBe('[404,true]"[Errno 111] Connection refused"{"detail":"Not Found"}');
});

it("Python's os.stat and Path.stat report a file's size", async () => {
  const program = 'import os, pathlib; print(os.stat("a").st_size, pathlib.Path("a").stat().st_size, os.stat("a")[6])';
  expect((await run(`echo abc > a; python3 -c '${program}'`)).out).toBe('4 4 4\n');
});

it('a Node program hashes passwords, and connects to a MongoDB database with a hyphen in its name', async () => {
  const program = `const b = require("bcryptjs"), h = b.hashSync("x", 4); console.log(h.length, b.compareSync("x", h), b.compareSync("y", h));
    require("mongoose").connect("mongodb://db/a-b").then(() => { console.log("in"); process.exit() })`;
  const { out, err } = await run(
    `${begin}; d db mongo:7; sleep 20; docker run -q --network n node:20-alpine node -e '${program}'`,
  );
  expect(err).toBe('');
  expect(out).toBe('60 true false\nin\n');
});

it('Perl one-liners run in containers and in builds', async () => {
  const { out } =
    await run(String.raw`printf 'FROM debian\nRUN echo a > f; perl -pi -e s/a/b/ f' | docker build -qt own - >/dev/null
    docker run own perl -pe 's/b/c/' f; docker run own sh -c "cat f | perl -ne 'print uc'"`);
  expect(out).toBe('c\nB\n');
});

it.each(['print for 1..3', 'print /(a)/', '($x) = /(a)/', 's/a/@b/', 's/a/b/x', 's/(?=a)(a|a)+b//', '$_ = "a" x 1e9'])(
  'perl -pi refuses the unsupported code %s, and leaves the file unchanged',
  async (code) => {
    const { out, err } = await run(`echo a > f; perl -pi -e '${code}' f; echo $?; cat f`);
    expect(out).toBe('255\na\n');
    expect(err).toContain('simple one-liners');
  },
);

it("a PHP script sets the container's exit code, and finds Composer's autoload.php", async () => {
  const { out } =
    await run(String.raw`mkdir php; cd php; echo {} > composer.json; echo '<?php throw new Exception("x");' > a.php
    printf '#!/usr/bin/env php\n<?php exit(is_file("/vendor/autoload.php") ? 3 : 4);' > b.php
    printf 'FROM php:8.3-cli\nCOPY --from=composer:2 /usr/bin/composer /usr/bin/\nCOPY . .\nRUN composer install' > Dockerfile
    docker build -qt own . >/dev/null; docker run own php a.php >/dev/null; echo $?; docker run own php b.php; echo $?`);
  expect(out).toBe('255\n3\n');
});

it("Python's docker package honours task filters, the tail of logs and a remote base_url", async () => {
  const { out } = await run(`docker service create -q --name web --replicas 3 nginx > /dev/null
    docker run -q alpine true; python3 -c "
import docker
c = docker.from_env(); s = c.services.get('web')
print(len(s.tasks(filters={'node': 'swarm-2'})), c.containers.list()[0].logs(tail=1).count(b'\\n'))
print(len(list(s.logs(stdout=True, stderr=True, tail=1))), len(c.containers.prune()['ContainersDeleted']))
far = docker.DockerClient(base_url='ssh://swarm-2')
print(far.info()['Name'], far.containers.list()[0].stats(stream=False)['name'][:4])"`);
  expect(out).toBe('1 1\n3 1\nswarm-2 /web\n');
});

it('python -m http.server and nc -l accept connections in containers', async () => {
  const { out } = await run(`
    docker run -d --name py -p 8000:8000 -w /srv python:3-alpine python -m http.server > /dev/null 2>&1
    docker exec py sh -c 'echo hello > a'; sleep 1
    curl -s localhost:8000/a; docker logs py 2>&1 | cut -d' ' -f1,6-
    docker run -d --name one -p 9000:9000 alpine sh -c 'printf "HTTP/1.1 200 OK\\r\\n\\r\\nfrom nc\\n" | nc -l -p 9000' > /dev/null 2>&1
    sleep 1; curl -s localhost:9000; sleep 1; docker logs one | head -1 | tr -d '\\r'; docker ps -aqf name=one -f status=exited | wc -l`);
  expect(out).toBe('hello\n172.17.0.1 "GET /a HTTP/1.1" 200 -\nfrom nc\nGET / HTTP/1.1\n1\n');
});
