import fs from 'node:fs';
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { cwd, run } = scriptFolder();
const files = {
  'app.py': `import os\nfrom flask import Flask\napp = Flask(__name__)\n@app.route('/')\ndef page(): return 'py' + os.environ.get('WHO', '') + ' '\n`,
  site: 'server { listen 80; location / { proxy_pass http://127.0.0.1:8000; } location /s { return 200 "own "; } }',
  'own.conf': `[supervisord]\r\nnodaemon=true\r\n[program:nginx]\r\ncommand=/usr/sbin/nginx -g "daemon off;" ; remark
[program:app]\ncommand=gunicorn -b 127.0.0.1:8000 app:app\nenvironment=WHO="a,%(ENV_X)s"\nautorestart=true
[program:bad]\ncommand=false\n[program:none]\ncommand=/etc/passwd\nautostart=false\n[program:ssh]\ncommand=/usr/sbin/sshd -D
[program:w]\ncommand=sh -c 'echo hi $SUPERVISOR_PROCESS_NAME; exec sleep 999'\nstdout_logfile=/dev/stdout\nnumprocs=2\nprocess_name=w%(process_num)02d\n`,
  Dockerfile: `FROM python:3.12-slim\nRUN apt-get update && apt-get install -y nginx supervisor openssh-server procps
RUN pip install flask gunicorn\nCOPY app.py /\nCOPY site /etc/nginx/sites-available/default\nCOPY own.conf /etc/supervisor/conf.d/
CMD ["supervisord"]\n`,
  'slow.js': `const server = require('http').createServer((_, answer) => setTimeout(() => answer.end('ok '), 25000)).listen(80);
if (process.env.ORDERLY) process.on('SIGTERM', () => server.close(() => process.exit(0)));`,
  'main.go': `package main
import ("context"; "fmt"; "net/http"; "os"; "os/signal"; "syscall"; "time"; "github.com/gorilla/mux"; "github.com/joho/godotenv")
func marked(next http.Handler) http.Handler {
  return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, "mark "); next.ServeHTTP(w, r) }) }
func main() { fmt.Println(godotenv.Load())
  r := mux.NewRouter().StrictSlash(true); api := r.PathPrefix("/api").Subrouter(); r.Use(marked)
  api.HandleFunc("/u/{id:[0-9]+}", func(w http.ResponseWriter, q *http.Request) { time.Sleep(5 * time.Second); fmt.Fprintln(w, mux.Vars(q)["id"]) }).Methods("GET")
  server := &http.Server{Addr: ":80", Handler: r}; go server.ListenAndServe()
  stop := make(chan os.Signal, 1); signal.Notify(stop, syscall.SIGTERM); <-stop
  server.Shutdown(context.Background()) }`,
};
for (const [name, text] of Object.entries(files)) fs.writeFileSync(`${cwd}/${name}`, text);
const build = 'docker build -qt both . >/dev/null';
const start = (words: string) => `docker run -dq ${words} >/dev/null`;

it('a script starts nginx and an application side by side, in any order', async () => {
  const app = 'gunicorn -b 127.0.0.1:8000 app:app';
  const lines = [
    `WHO=1 ${app} & exec nginx -g "daemon off;"`,
    `nginx -qt && service nginx start; exec ${app}`,
    `${app} -D; nginx; sleep 999`,
    `nginx -g "daemon off;" & ${app} & sleep 2; kill $!; wait`,
  ];
  const ask = (line: string) =>
    `${start(`--name cc -p 80:80 both bash -c '${line}'`)}; sleep 5; curl -fs localhost/s localhost || echo -n $?; docker rm -f cc`;
  expect((await run([build, ...lines.map(ask)].join('\n'))).out).toBe('own py1 cc\nown py cc\nown py cc\nown 22cc\n');
});

it('supervisord starts, restarts and stops its programs', async () => {
  const { out } = await run(`${build}; ${start('--name cc -e X=b -p 80:80 both')}; sleep 12; curl -s localhost; echo
    c() { docker exec cc supervisorctl "$@"; echo = $?; }
    c status | sed 's/pid.*//' | tr -s ' '; c stop app; curl -so /dev/null -w '%{http_code}\\n' localhost; c start app bad none
    docker exec cc pkill gunicorn; sleep 3; curl -s localhost; c restart 'w:*'; c status x
    docker exec cc sh -c 'printf "[program:new]\\ncommand=sleep 9\\n" > /etc/supervisor/conf.d/new.conf'; c reread; c update
    docker stop cc; docker wait cc; docker logs cc | grep -E '^hi w00|gave up|exited: app|received' | sed 's/^[-0-9 :,]*//'`);
  expect(out).toBe(`pya,b \napp RUNNING \nbad FATAL Exited too quickly (process log may have details)
nginx RUNNING \nnone STOPPED Not started\nssh RUNNING \nw:w00 RUNNING \nw:w01 RUNNING \n= 3
app: stopped\n= 0\n502\napp: started\nbad: ERROR (spawn error)\nnone: ERROR (file is not executable)\n= 1
pya,b w:w00: stopped\nw:w01: stopped\nw:w00: started\nw:w01: started\n= 0\nx: ERROR (no such process)\n= 4
new: available\n= 0\nnew: added process group\n= 0\ncc\n0\nhi w00
INFO gave up: bad entered FATAL state, too many start retries too quickly\nINFO exited: app (exit status 0; expected)\nhi w00
WARN received SIGTERM indicating exit request\n`);
});

it('supervisord exits with code 2 if its configuration has an error', async () => {
  const { out, err } = await run(
    `${build}; docker run both; echo $?; docker run both supervisord -nc /etc/passwd; echo $?`,
  );
  expect(out).toBe('2\n2\n');
  expect(err).toMatch(
    /contains names \('ENV_X'\) which cannot be expanded.* in section 'program:app'.*contains no section headers/s,
  );
});

const slow = '-v $PWD:/a -w /a node:22-alpine node slow.js';

it('stopping a container cuts off an open request, unless the server finishes it within the stop timeout', async () => {
  const ask = (options: string) =>
    `${start(`--name cc -p 80:80 ${options} ${slow}`)}; sleep 2; SECONDS=0
    (curl -s localhost; echo $? $((SECONDS / 5))) & sleep 1; docker stop cc >/dev/null; wait; docker rm cc >/dev/null`;
  const { out } = await run([ask(''), ask('-e ORDERLY=1'), ask('-e ORDERLY=1 --stop-timeout 60')].join('\n'));
  expect(out).toBe('52 2\n52 2\nok 0 5\n');
});

it('nginx responds with 502 when its upstream is killed during a request', async () => {
  const { out } = await run(`docker network create n >/dev/null; ${start(`--name app --network n ${slow}`)}
    echo 'server { location / { proxy_pass http://app; } }' > n.conf
    ${start('--network n -p 80:80 -v $PWD/n.conf:/etc/nginx/conf.d/default.conf nginx')}; docker pull -q alpine >/dev/null; sleep 2
    curl -so /dev/null -w '%{http_code}\\n' localhost > one & docker run --network n alpine wget -qO- app 2> two &
    sleep 5; docker kill app; wait; cat one two`);
  expect(out).toBe('app\n502\nwget: error getting response\n');
});

it("Go's Server.Shutdown waits for an open request to a gorilla/mux subrouter", async () => {
  const { out } =
    await run(`printf 'FROM golang\\nCOPY main.go .\\nRUN go mod init a && go build -o s .\\nCMD ["./s"]' > Go
    docker build -qt go -f Go . >/dev/null; ${start('--name cc -p 80:80 go')}; sleep 2
    curl -s localhost/api/u/4 > one & sleep 1; docker stop cc; wait; cat one; docker logs cc`);
  expect(out).toBe('cc\nmark 4\nopen .env: no such file or directory\n');
});

it('gorilla/mux uses the first route that matches', async () => {
  fs.writeFileSync(
    `${cwd}/mux.go`,
    `package main
import ("fmt"; "net/http"; "github.com/gorilla/mux")
func says(text string) http.HandlerFunc { return func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, text, mux.Vars(r)["p"]) } }
func main() { r := mux.NewRouter().StrictSlash(true)
  r.HandleFunc("/u/{p:[0-9]{2}}", says("id")); r.HandleFunc("/u/{p}", says("name")); r.HandleFunc("/f/{p:.*}", says("file"))
  r.HandleFunc("/post", says("post")).Methods("POST"); r.PathPrefix("/s").HandlerFunc(says("below")); http.ListenAndServe(":80", r) }`,
  );
  const { out } =
    await run(`printf 'FROM golang\\nCOPY mux.go .\\nRUN go mod init a && go build -o s .\\nCMD ["./s"]' > Mux
    docker build -qt go -f Mux . >/dev/null; ${start('-p 80:80 go')}; sleep 2
    for p in u/12 u/1 f/a/b s u/1/ post; do curl -sw ' %{http_code} ' localhost/$p; done`);
  expect(out).toBe('id12 200 name1 200 filea/b 200 below 200  301  405 ');
});

it('nginx reaches an application in the same container through a Unix socket', async () => {
  const line = `sed -i "s,127.0.0.1:8000,unix:/run/a.sock," /etc/nginx/sites-available/default; nginx; exec gunicorn -b unix:/run/a.sock app:app`;
  expect((await run(`${build}; ${start(`-p 80:80 both sh -c '${line}'`)}; sleep 3; curl -s localhost`)).out).toBe(
    'py ',
  );
});

it('two Redis servers in one container have separate keys', async () => {
  const { out } =
    await run(`${start("--name rr redis:7 sh -c 'redis-server --port 1 --dir /tmp & redis-server --port 2 & wait'")}; sleep 3
    r() { docker exec rr redis-cli -p "$@"; }; r 1 set a 1; r 2 set b 2; r 2 keys '*'; r 1 keys '*'`);
  expect(out).toBe('OK\nOK\nb\na\n');
});

it('Gunicorn finishes an open request before it exits', async () => {
  const { out } = await run(`${build}; sed 's/def page():/& import time; time.sleep(6);/' app.py > slow.py
    ${start('--name cc -p 80:80 -v $PWD/slow.py:/slow.py both gunicorn -b :80 slow:app')}; sleep 2
    curl -s localhost > one & sleep 1; docker stop cc; wait; cat one`);
  expect(out).toBe('cc\npy ');
});
