// Tests the packages and language features that public applications use.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const start = (image: string, command: string) =>
  `docker run -dq --name app -p 80:80 -v $PWD:/app -w /app ${image} ${command} > /dev/null; sleep 5
  get() { for page; do curl -s localhost/$page || echo -n $?; echo; done; }`;

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(cwd, name), text);
}

it("a Node server renders Pug and Mustache, logs with winston and serves an old prom-client's metrics", async () => {
  write({
    'package.json': '{ "main": "app.js", "dependencies": { "prom-client": "^11.5.3" } }',
    'layout.pug': 'doctype html\nbody\n  block content\n',
    'list.pug': `extends layout
block content
  each one, at in list
    a.x(href='/' + at, hidden=at > 0)= one
  if none
    p some
  else
    p none in #{list.length}`,
    'mixin.pug': 'mixin a\n  p\n+a',
    'list.html': '{{#list}}\n{{.}}={{{.}}}\n{{/list}}\n{{^none}}none{{/none}}',
    'app.js': `const { createLogger, format, transports } = require('winston');
      const log = createLogger({ format: format.json(), defaultMeta: { z: 1 }, transports: [new transports.Console()] });
      const { Counter, register } = require('prom-client');
      const cache = new (require('node-cache'))();
      cache.set('name', 'a');
      new Counter({ name: cache.get('name'), help: 'b' });
      require('express')().set('views', '.').engine('html', require('mustache-express')())
        .get('/metrics', (_, res) => res.end(register.metrics()))
        .get('/db', async () => new (require('pg').Pool)({ host: 'localhost' }).query('SELECT 1'))
        .get('/:view', (req, res) => res.render(req.params.view, { list: ['<', '/'] }))
        .listen(80, () => log.debug('hidden').info('up', { port: 80 }));`,
    'wrong.js': 'function main() { await main(); }',
    'port.js': `require('http').createServer().listen(require('minimist')(process.argv).port);`,
  });
  const { out } = await run(`${start('node:22', 'npx nodemon')}
    get list.pug list.html; get metrics | grep ^a; docker logs app 2> /dev/null | grep -v nodemon
    get db | grep -o 'ECONN[^<]*'; get mixin.pug | grep -c simulation
    docker run -d --name wrong -v $PWD:/app node:22 node /app/wrong.js > /dev/null
    docker run -d -p 81:80 --expose 80 -v $PWD:/app node:22 node /app/port.js > /dev/null; sleep 3
    docker inspect -f '{{.State.ExitCode}}' wrong; curl -s localhost:81 | grep -c simulation`);
  expect(out.split('\n')).toEqual([
    '<!DOCTYPE html><body><a class="x" href="/0">&lt;</a><a class="x" href="/1" hidden>/</a><p>none in 2</p></body>',
    ...['&lt;=<', '&#x2F;=/', 'none', 'a 0'],
    '{"level":"info","message":"up","port":80,"z":1}',
    ...['ECONNREFUSED 127.0.0.1:5432', '1', '1', '1', ''],
  ]);
});

it('a restify server answers in JSON, also for unknown paths and methods', async () => {
  write({
    'rest.js': `const server = require('restify').createServer();
      server.get('/a/:id', (req, res, next) => { res.send(201, req.params.id); next(); });
      server.post('/b', (_, res) => res.send({}));
      server.listen(80);`,
  });
  expect((await run(`${start('node:22', 'node rest.js')}; get a/1 b c`)).out.split('\n')).toEqual([
    '"1"',
    '{"code":"MethodNotAllowed","message":"GET is not allowed"}',
    '{"code":"ResourceNotFound","message":"/c does not exist"}',
    '',
  ]);
});

it('a Go server sends requests with http.Client, and closes the connection on a panic', async () => {
  write({
    'main.go': `package main
import ("bytes"; "fmt"; "io"; "net/http"; "time"; "github.com/julienschmidt/httprouter")
func main() {
	router := httprouter.New()
	router.PUT("/echo", func(w http.ResponseWriter, r *http.Request, _ httprouter.Params) {
		body, _ := io.ReadAll(r.Body)
		var n int
		fmt.Sscanf(string(body), "n=%d", &n)
		fmt.Fprint(w, r.Header.Get("X-A"), n+1)
	})
	router.GET("/ask/:host", func(w http.ResponseWriter, r *http.Request, p httprouter.Params) {
		client := &http.Client{Timeout: time.Second}
		req, _ := http.NewRequest("PUT", "http://"+p.ByName("host")+"/echo", bytes.NewBuffer([]byte("n=4")))
		req.Header.Set("X-A", "a")
		res, err := client.Do(req)
		if err != nil {
			panic(err)
		}
		io.Copy(w, res.Body)
	})
	http.ListenAndServe(":80", router)
}`,
  });
  const { out } = await run(`${start('golang', 'go run main.go')}
    get ask/localhost ask/none; docker logs app 2>&1 | grep -o 'Put.*'`);
  expect(out).toBe('a5\n52\nPut "http://none/echo": dial tcp: lookup none on 127.0.0.11:53: no such host\n');
});

it('a PHP script sends requests with curl, and gets an error for an unknown host', async () => {
  write({
    'sum.php': '<?php printf($_POST["a"] + 1);',
    'ask.php': `<?php foreach (['other', 'none'] as $host) {
      $c = curl_init("http://$host/sum.php");
      curl_setopt_array($c, [CURLOPT_RETURNTRANSFER => true, CURLOPT_POSTFIELDS => 'a=1']);
      echo curl_exec($c), ' ', curl_getinfo($c, CURLINFO_HTTP_CODE), ' ', curl_error($c), "\\n";
    }`,
  });
  const { out } = await run(`docker network create n > /dev/null
    docker run -dq --name other --network n -v $PWD:/var/www/html php:apache > /dev/null; sleep 5
    docker run --network n -v $PWD:/app php:apache php /app/ask.php`);
  expect(out).toBe('2 200 \n 0 Could not resolve host: none\n');
});

it('a Java program can use nested generics, name a variable "to", and read files', async () => {
  write({
    'to.txt': 'a>>b',
    'Main.java': `public class Main {
      static Map<String, List<String>> read(String to) throws IOException {
        return Map.of("List<List<A>> to", List.of(new String(Files.readAllBytes(Paths.get(to)))));
      }
      public static void main(String[] args) throws IOException {
        List<Integer> all = List.of(7, 8 >> 1);
        System.out.println(read("to.txt") + " " + new Random().ints(1, 1, 2).mapToObj(all::get).findFirst().get());
        System.out.println(Boolean.TRUE ? "a , b" + "c".getBytes().length : java.util.List.of());
      }
    }`,
  });
  const { out } = await run(`${start('eclipse-temurin:21', 'java Main.java')}; docker logs app`);
  expect(out).toBe('{List<List<A>> to=[a>>b]} 4\na , b1\n');
});

it('COPY --from succeeds when a folder made by an unsimulated tool is copied onto an existing one', async () => {
  write({
    Dockerfile: `FROM node:22 AS ui\nRUN npm install -g gulp && gulp build
      FROM alpine\nRUN mkdir -p /site/assets\nCOPY --from=ui /ui/assets /site/`,
  });
  expect((await run('docker build -q .')).status).toBe(0);
});
