// Tests the coding styles that small tutorial applications use.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();

let folders = 0;
/** Builds and runs a one-file application on port 8000, next to a database `db`. Returns the output of the commands. */
async function served(file: string, text: string, steps: string, commands: string, db = 'redis'): Promise<string> {
  const script = `mkdir ${++folders}; cd ${folders}; cat > ${file} <<'END'\n${text}\nEND
    { docker network create n; docker run -d --network n --name db -e POSTGRES_PASSWORD=p -e MYSQL_ROOT_PASSWORD=p ${db}; sleep 30
      printf '${steps.replace('\\n', String.raw`\nWORKDIR /app\nCOPY . .\n`)}' > Dockerfile; docker build -qt app .
      docker run -d --network n --name app -p 80:8000 app; sleep 5; } &> /dev/null
    get() { curl -s "\${@:2}" "localhost$1"; echo; }\n${commands}`;
  return (await run(script, '--nodes', '1')).out;
}

const python = (command: string) =>
  String.raw`FROM python:3.12\nRUN pip install flask flask-cors gunicorn fastapi uvicorn redis psycopg2 pymysql\nCMD ${command}`;
const flask = (text: string, commands: string, db?: string) =>
  served(
    'app.py',
    `from flask import *\napp = Flask(__name__)\n${text}`,
    python('gunicorn -b 0.0.0.0 app:app'),
    commands,
    db,
  );

it('Flask keeps a session per client, and rejects a session that was signed with another key', async () => {
  const text = `app.secret_key = "a"
@app.get("/")
def count():
    session["n"] = session.get("n", 0) + 1
    page = make_response(str(session["n"])); page.set_cookie("seen", "yes")
    return page
@app.get("/key")
def key():
    app.secret_key = "b"
    return request.cookies["seen"]`;
  expect(await flask(text, 'jar="-b j -c j"; get / $jar; get / $jar; get /; get /key $jar; get / $jar')).toBe(
    '1\n2\n1\nyes\n1\n',
  );
});

it('Flask supports route defaults, trailing-slash redirects, url_for and CORS', async () => {
  const text = `import flask_cors, os
flask_cors.CORS(app)
@app.route("/a/", defaults={"n": 1})
@app.route("/a/<int:n>")
def a(n): return url_for("b", name="x y", n=n)
@app.get("/b/<name>")
def b(name): abort(404, os.path.join("a", "/b", name))`;
  expect(await flask(text, `get /a -L; get /a/2; get /b/c | grep '<p>'; get /none -i | grep -io '^access.*\\*'`)).toBe(
    '/b/x%20y?n=1\n/b/x%20y?n=2\n<p>/b/c</p>\nAccess-Control-Allow-Origin: *\n',
  );
});

it('PyMySQL returns dates and remembers USE, and a Redis pipeline runs commands at once after watch', async () => {
  const ofSql = `import pymysql
@app.get("/")
def page():
    c = pymysql.connect(host="db", password="p", cursorclass=pymysql.cursors.DictCursor).cursor()
    for text in "create database d;use d;create table t(a datetime, b text);insert into t values('2026-01-02 03:04:05', '2026-01-02 03:04:05');select * from t".split(";"): c.execute(text)
    return c.fetchone()`;
  expect(await flask(ofSql, 'get /', 'mysql')).toBe(
    '{"a":"Fri, 02 Jan 2026 03:04:05 GMT","b":"2026-01-02 03:04:05"}\n\n',
  );
  const ofRedis = `import redis
@app.get("/")
def page():
    p = redis.Redis("db").pipeline(); p.watch("n"); n = p.incr("n"); p.multi(); p.incr("n")
    return str([n, p.execute()])`;
  expect(await flask(ofRedis, 'get /')).toBe('[1, [2]]\n');
});

it('FastAPI serialises dates and lists of models, and runs background tasks', async () => {
  const text = `from fastapi import BackgroundTasks, FastAPI
from pydantic import BaseModel
from datetime import datetime
from typing import List
app, done = FastAPI(), []
class Visit(BaseModel):
    at: datetime
@app.get("/", response_model=List[Visit])
def page(later: BackgroundTasks):
    before = done[:]
    later.add_task(done.append, {"at": datetime(2026, 1, 2), "secret": 1})
    return before
class Secret(BaseModel):
    secret: int
@app.get("/secrets", response_model=List[Secret])
def secrets(): return done`;
  expect(await served('app.py', text, python('uvicorn app:app --host 0.0.0.0'), 'get /; get /')).toBe(
    '[]\n[{"at":"2026-01-02T00:00:00"}]\n',
  );
});

it("Node gets Date objects from PostgreSQL, and no connect event from a Redis that isn't there", async () => {
  const text = `const app = require('express')(), db = new (require('pg').Pool)({ host: 'db', password: 'p' });
    require('prom-client').collectDefaultMetrics();
    let said = 'no'; require('redis').createClient(6379, 'db').on('error', () => {}).on('connect', () => (said = 'yes'));
    app.get('/', async (_, page) => page.cookie('a', 1).cookie('b', 2).json([said, (await db.query('select now()')).rows[0].now.getFullYear()]));
    app.listen(8000);`;
  const steps = String.raw`FROM node:22\nRUN npm install express pg redis@3 prom-client\nCMD ["node", "app.js"]`;
  expect(await served('app.js', text, steps, 'get / -c j; grep -c localhost j', 'postgres:16')).toBe(
    '["no",2026]\n2\n',
  );
});

it('a Go program can end a line with true, use range without a variable, and count metrics', async () => {
  const text = `package main
import ("fmt"; "net/http"; "example.org/unused-go"; "github.com/prometheus/client_golang/prometheus")
var visits = prometheus.NewCounter(prometheus.CounterOpts{Name: "visits"})
func never() { unused.Call() }
func main() {
	isUp := true // from the start
	n := 0
	for range []int{1, 2} { n++ }
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { visits.Inc(); fmt.Fprintf(w, \`%v %b true
\`, isUp, n) })
	http.ListenAndServe(":8000", nil)
}`;
  const steps = String.raw`FROM golang:1.22\nRUN go mod init a && go mod tidy && go build -o /a .\nCMD ["/a"]`;
  expect(await served('main.go', text, steps, 'get /')).toBe('true 10 true\n\n');
});

it('PHP supports ?:, skipped items in destructuring, and self in a static method', async () => {
  const text = `<?php echo getenv('NONE') ?: 'a', 'b' ?: 'c', 0 ? 'd' : 'e';
    [$a, , $c] = [1, 2, 3]; class A { const B = 4; static function b() { return self::B; } }
    echo $a, $c, A::b(), implode(scandir('/app'));`;
  expect(await served('index.php', text, String.raw`FROM php:8\nCMD php -S 0.0.0.0:8000`, 'get /')).toBe(
    'abe134...Dockerfileindex.php\n',
  );
});

it('Go scans an SQL timestamp into a time.Time or a string', async () => {
  const text = `package main
import ("database/sql"; "fmt"; "time"; _ "github.com/lib/pq")
func main() {
	db, _ := sql.Open("postgres", "host=db user=postgres password=p")
	db.Exec("create table t(a timestamp); insert into t values('2026-01-02 03:04:05')")
	var moment time.Time
	var text string
	db.QueryRow("select a, a as b from t").Scan(&moment, &text)
	fmt.Println(moment.Year(), text)
}`;
  const steps = String.raw`FROM golang:1.22\nRUN go mod init a && go mod tidy && go build -o /a .\nCMD ["/a"]`;
  expect(await served('main.go', text, steps, 'docker logs app', 'postgres:16')).toBe('2026 2026-01-02T03:04:05Z\n');
});

it("Flask exposes a request's headers and query, and an error handler chooses the status", async () => {
  const text = `@app.get("/")
def page():
    shown = [sorted(dict(request.headers)), request.environ["HTTP_X_REAL_IP"], request.args.getlist("a"), request.args.to_dict()]
    return shown, "202 ACCEPTED"
@app.errorhandler(404)
def lost(error): return str(error)[:13]`;
  expect(await flask(text, `get '/?a=1&a=2' -H 'x-real-ip: me' -w %{http_code}; get /none -w ' %{http_code}'`)).toBe(
    '[["Accept","Host","User-Agent","X-Real-Ip"],"me",["1","2"],{"a":"1"}]\n202\n404 Not Found 200\n',
  );
});

it('Express supports routers, optional parameters and wildcards, and rejects invalid JSON', async () => {
  const text = `const express = require('express'), app = express().use(express.json());
    app.all('/', (_, page) => page.redirect(301, '/r'));
    app.use('/r', express.Router().get(['/a/:n?', '/b/*'], (q, page) => page.json([q.baseUrl, q.path, q.params, q.query, q.header('host')])));
    app.listen(8000);`;
  const steps = String.raw`FROM node:22\nRUN npm install express@4\nCMD ["node", "app.js"]`;
  const commands = `get /; get '/r/a?x=1&x=2'; get /r/b/c/d; get / --json { -o /dev/null -w %{http_code}`;
  expect((await served('app.js', text, steps, commands)).split('\n')).toEqual([
    'Moved Permanently. Redirecting to /r',
    '["/r","/a",{},{"x":["1","2"]},"localhost"]',
    '["/r","/b/c/d",{"0":"c/d"},{},"localhost"]',
    '400',
    '',
  ]);
});

it('images from Docker courses serve the page for their tag, and the start-failure tag exits with 1', async () => {
  const { out } =
    await run(`ask() { id=$(docker run -d -p $1 $2); sleep 15; curl -s $3 $(docker port $id $1 | head -1); }
    ask 80 dockerinaction/ch11_service_hw:v2 | head -1; docker ps | grep -o healthy
    docker run dockerinaction/ch11_service_hw:start-failure; echo $?
    ask 5000 xiaopeng163/python-flask-demo:1.0; ask 80 ubuntu/apache2 -I | grep -o '(Ubuntu)'
    ask 8069 odoo:17 -L | grep '<title'`);
  expect(out).toBe('Hello, World! --ServiceV2\nhealthy\n1\nhello docker, version 1.0\n(Ubuntu)\n<title>Odoo</title>\n');
});
