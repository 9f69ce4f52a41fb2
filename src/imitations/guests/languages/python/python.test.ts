// Tests Python programs on the machine and in containers.
import { beforeEach, expect, it } from 'vitest';
import { folderWith } from '../../../../../test/testing/folder';
import { runScript } from '../../../../program/sh/testing/run';

let cwd: string;
beforeEach(() => {
  cwd = folderWith({});
});

it('python3 runs scripts on the machine, and simulated time passes while they sleep', async () => {
  const { out, err } = await runScript(
    cwd,
    `python3 - <<E
import os, subprocess, json, time
def wait(n):
    for i in range(n):
        print("tick", i)
        time.sleep(1)
    return "x".ljust(3) + "|"
began = time.time()
print(f"{wait(2)} {time.time() - began:.0f}")
nodes = subprocess.run(["docker", "node", "ls", "--format", "{{json .}}"], capture_output=True, text=True).stdout
print([json.loads(line)["Hostname"] for line in nodes.splitlines()])
print(subprocess.check_output("echo a; exit 0", shell=True))
E
echo 'import sys; print(sys.argv[1:]); {}["a"]' > x.py; python3 x.py 1 --two; echo $?
python3 missing.py; echo $?; python3 -c 'import sys; sys.exit("bad")'; echo $?`,
  );
  expect(out).toBe("tick 0\ntick 1\nx  | 2\n['swarm-1', 'swarm-2', 'swarm-3']\nb'a\\n'\n['1', '--two']\n1\n2\n1\n");
  expect(err).toMatch(
    /^Traceback \(most recent call last\):\n {2}File "\S+\/x.py", line 1, in <module>\n {4}import sys.*\nKeyError: 'a'\n/,
  );
  expect(err).toMatch(/python3: can't open file '\S+\/missing.py': \[Errno 2\] No such file or directory\nbad\n$/);
});

it("a Python worker takes jobs from Redis, and exits with its SIGTERM handler's code", async () => {
  const { out } = await runScript(
    cwd,
    `
cat > worker.py <<E
import redis, signal, socket, sys
r = redis.Redis(host="store", decode_responses=True)
def stop(number, frame):
    print("stopped by", number, flush=True)
    sys.exit(3)
signal.signal(signal.SIGTERM, stop)
def main():
    while True:
        job = r.blpop("jobs", timeout=5)
        if job:
            print(socket.gethostname(), "does", job[1], flush=True)
main()
E
printf 'FROM python:3.12-slim\\nRUN pip install redis\\nCOPY worker.py .\\nCMD ["python", "worker.py"]\\n' > Dockerfile
docker build -q -t worker . > /dev/null
docker network create net > /dev/null
docker run -d --name store --network net redis > /dev/null 2>&1; sleep 2
docker run -d --name worker --hostname w1 --network net worker > /dev/null
docker exec store redis-cli rpush jobs one two; sleep 2
docker stop worker; docker logs worker; docker inspect -f '{{.State.ExitCode}}' worker
docker run worker python none.py; echo $?
echo 'print("done")' > job.py; docker run --rm -v $PWD:/jobs worker python /jobs/job.py
docker run python:3 python -c 'import numpy'; echo $?`,
  );
  expect(out).toBe('2\nworker\nw1 does one\nw1 does two\nstopped by 15\n3\n2\ndone\n1\n');
});

it('Python threads and asyncio tasks take turns while they wait, and the docker package works', async () => {
  const { out } = await runScript(
    cwd,
    `python3 - <<E
import asyncio, docker, queue, threading, time
async def work(n):
    for i in range(2):
        print(n, i)
        await asyncio.sleep(n)
    return n
async def main():
    return await asyncio.gather(work(1), work(3))
print(asyncio.run(main()))
q = queue.Queue()
def take():
    while (item := q.get()) is not None:
        print("got", item)
        time.sleep(1)
thread = threading.Thread(target=take)
thread.start()
for item in ("a", "b", None):
    q.put(item)
thread.join()
client = docker.from_env()
web = client.services.create("nginx", name="web")
web.scale(2)
print([(one.name, one.attrs["Spec"]["Mode"]) for one in client.services.list()])
E`,
  );
  expect(out).toBe("1 0\n3 0\n1 1\n3 1\n[1, 3]\ngot a\ngot b\n[('web', {'Replicated': {'Replicas': 2}})]\n");
});

it('a Python program that imports an unsimulated package fails, unless it is a server', async () => {
  const { out } = await runScript(
    cwd,
    `echo 'import pika; print("never")' > worker.py
    echo 'from site_app import app; app.run()' > web.py; echo 'import numpy, flask' > site_app.py
    for one in worker web; do docker run -d --name $one -v $PWD:/app -w /app python:3 python $one.py > /dev/null 2>&1; done
    sleep 2; docker logs worker 2>&1 | tail -1; docker ps -a --format '{{.Names}} {{.State}}'`,
  );
  expect(out).toBe(
    "ModuleNotFoundError: No module named 'pika' (the simulation may lack it)\nweb running\nworker exited\n",
  );
});

it('Flask and http.server serve requests on the machine itself, outside a container', async () => {
  const { out } = await runScript(
    cwd,
    `printf 'from flask import Flask\\napp = Flask(__name__)\\n@app.route("/")\\ndef hello():\\n  return "hi"\\napp.run()\\n' > app.py
    python3 app.py > /dev/null 2>&1 & sleep 1; curl -s localhost:5000; echo; kill %1; sleep 1
    curl -s localhost:5000 || echo "gone $?"; echo page > index.html; timeout 5 python3 -m http.server 8000 > /dev/null 2>&1 & sleep 1; curl -s localhost:8000`,
  );
  expect(out).toBe('hi\ngone 7\npage\n');
});

it('a multi-module Python program can use dataclasses, match, csv, re and pathlib', async () => {
  const { out } = await runScript(
    cwd,
    `cat > tool.py <<E
from __future__ import annotations
import re, subprocess
from dataclasses import dataclass, field
from typing import List
@dataclass
class Service:
    name: str
    tags: List[str] = field(default_factory=list)
def run(words: List[str]) -> str:
    return subprocess.run(words, capture_output=True, text=True, check=True).stdout
E
    cat > main.py <<E
#!/usr/bin/env python3
import csv, datetime, io, json, re, sys
from collections import Counter
from pathlib import Path
from string import Template
from tool import Service, run
services = [Service(line) for line in run(["docker", "node", "ls", "--format", "{{.Hostname}}"]).splitlines()]
print(services[0], re.findall(r"(\\w+)-(\\d)", services[1].name))
def kind(word):
    match word:
        case "a" | "b":
            return "letter"
        case _:
            return "other"
print(kind("b"), kind(1), Counter("aab").most_common(1), Template("\\$x \\\${y}").substitute(x=1, y=2))
day = datetime.datetime.strptime("2026-01-02", "%Y-%m-%d")
print(f"{day:%d.%m.%Y}", json.dumps({"b": [1], "a": {}}, indent=2, sort_keys=True))
Path("t.csv").write_text("a,b\\n1,\\"x,y\\"\\n")
print(list(csv.DictReader(open("t.csv"))), [one.name for one in Path(".").glob("*.csv")], "x".zfill(3), file=sys.stdout)
E
    chmod +x main.py; ./main.py`,
  );
  expect(out).toBe(
    "Service(name='swarm-1', tags=[])" +
      " [('swarm', '2')]\nletter other [('a', 2)] 1 2\n02.01.2026 {\n  \"a\": {},\n  \"b\": [\n    1\n  ]\n}\n" +
      "[{'a': '1', 'b': 'x,y'}] ['t.csv'] 00x\n",
  );
});

it('a Python program in an endless loop keeps running without stalling the simulation', async () => {
  const { out, err } = await runScript(
    cwd,
    `docker run -d --name busy python:3 python -c 'while True: pass' > /dev/null 2>&1; sleep 2
    docker ps --format '{{.Names}} {{.State}}'; docker logs busy; python3 -c 'print(sum(i for i in range(100000)))'`,
  );
  expect(out).toBe('busy running\n4999950000\n');
  expect(err).toContain('it computes for longer than the simulation follows');
});

it('the python image runs piped input, and the python and node images stay up only with -it', async () => {
  const { out } = await runScript(
    cwd,
    `echo 'print(1)' | docker run -i --rm python; docker run --rm python sh -c 'echo "print(2)" | python3'
for image in python node; do docker run -dit --name $image $image > /dev/null; docker run --name $image-alone $image; done
docker ps --format '{{.Names}}'`,
  );
  expect(out).toBe('1\n2\nnode\npython\n');
});

it('a Python worker with an unsimulated import keeps running if its image installed the package, else fails', async () => {
  const { out } = await runScript(
    cwd,
    `mkdir mq; cd mq; echo 'import pika' > worker.py
for install in 'RUN pip install pika' ''; do
  printf "FROM python:3\n$install\nCOPY . .\nCMD python worker.py\n" | sed 's/CMD .*/CMD ["python", "worker.py"]/' > Dockerfile
  docker build -q -t mq . > /dev/null; docker run -d mq > /dev/null; sleep 2; docker ps -a --format '{{.State}}' | head -1
done`,
  );
  expect(out).toBe('running\nexited\n');
});

it('a requests session sends its headers and credentials, and strptime parses UTC offsets', async () => {
  const { out } = await runScript(
    cwd,
    `docker run -d -p 80:80 traefik/whoami > /dev/null; sleep 1
python3 - <<E | grep -Ei '^(GET|Auth|X-|2026)' | tr -d '\\r'
import requests, datetime
with requests.Session() as session:
    session.headers.update({"X-One": "1", "X-Two": "2"})
    session.auth = ("a", "b")
    print(session.get("http://localhost", headers={"x-two": "own"}, params={"q": 1}).text)
print(requests.get("http://localhost", auth=("c", "d")).text)
print(datetime.datetime.strptime("2026-01-02 03:00 -0130", "%Y-%m-%d %H:%M %z").astimezone(datetime.timezone.utc))
E`,
  );
  expect(out.split('\n')).toEqual([
    'GET /?q=1 HTTP/1.1',
    'Authorization: Basic YTpi',
    'X-One: 1',
    'X-Two: own',
    'GET / HTTP/1.1',
    'Authorization: Basic Yzpk',
    '2026-01-02 04:30:00+00:00',
    '',
  ]);
});

it('subprocess.Popen runs its command in the background', async () => {
  const { out } = await runScript(
    cwd,
    `python3 - <<E
import subprocess, time
from subprocess import PIPE, Popen
Popen("sleep 1; echo beside", shell=True)
long = Popen(["sleep", "100"])
time.sleep(2)
print(long.poll())
try:
    long.wait(timeout=1)
except subprocess.TimeoutExpired:
    long.terminate()
print(long.wait())
print(Popen(["cat"], stdin=PIPE, stdout=PIPE, text=True).communicate("in"), Popen(["echo", "a"], stdout=PIPE).communicate())
Popen(["touch", "last"])
E
sleep 1; ls`,
  );
  expect(out).toBe("beside\nNone\n-15\n('in', None) (b'a\\n', None)\nlast\n");
});

it('Python programs read and write YAML, and compute statistics', async () => {
  const { out } = await runScript(
    cwd,
    `python3 - <<E
import statistics, yaml
stack = yaml.safe_load("web: {ports: [80:80, 22:22], restart: no, tty: 'yes', n: 2}")
print(yaml.safe_dump(stack), end="")
try:
    yaml.safe_load("a: [1")
except yaml.YAMLError:
    print("refused")
print(statistics.mean([1, 2, 3]), statistics.median([1, 2, 4, 5]), round(statistics.stdev([1, 2, 4]), 3))
E`,
  );
  expect(out).toBe(
    "web:\n  n: 2\n  ports:\n  - 80:80\n  - 1342\n  restart: false\n  tty: 'yes'\nrefused\n2 3.0 1.528\n",
  );
});

it('Python unpacks * in lists, tuples and sets, checks file access, and reads a file in chunks', async () => {
  const { out } = await runScript(
    cwd,
    `printf abcde > letters; python3 - <<E
import os
more = [2, 3]
[first, *rest] = [1, *more, *"a", 4]
print(first, rest, (*more,), {*more, 2} == {2, 3}, max(0, *more), (lambda one, *others: others)(1, *more))
print(os.access("letters", os.R_OK), os.access("letters", os.X_OK), os.access("none", os.F_OK))
with open("letters", "rb") as file:
    print([*iter(lambda: file.read(3), b"")])
E`,
  );
  expect(out).toBe("1 [2, 3, 'a', 4] (2, 3) True 3 (2, 3)\nTrue False False\n[b'abc', b'de']\n");
});

it('Python programs can use enums, warnings and thread pools', async () => {
  const { out } = await runScript(
    cwd,
    `python3 - <<E
import json, subprocess, warnings
from concurrent.futures import ThreadPoolExecutor, as_completed
from enum import Enum, IntEnum, auto
class Role(Enum):
    WORKER = auto()
    MANAGER = auto()
class State(str, Enum):
    UP = "up"
class Size(IntEnum):
    BIG = 3
print(list(Role), Role(2), Role["WORKER"].value, isinstance(Role.WORKER, Role), Role.WORKER == 1)
print(State.UP, State.UP == "up", "up" == State.UP, {State.UP: 1}[State("up")], Size.BIG + 1, Size.BIG > 2, json.dumps([State.UP, Size.BIG]))
warnings.simplefilter("error")
def said(word):
    return subprocess.check_output(["echo", word], text=True).strip()
with ThreadPoolExecutor(2) as pool:
    print(list(pool.map(said, "ab")), [one.result() for one in as_completed([pool.submit(said, word) for word in "cd"])])
    print(repr(pool.submit(warnings.warn, "old").exception())[:11])
E`,
  );
  expect(out).toBe(`[<Role.WORKER: 1>, <Role.MANAGER: 2>] Role.MANAGER 1 True False
State.UP True True 1 4 True ["up", 3]
['a', 'b'] ['c', 'd']
UserWarning
`);
});

it('Python resolves all tasks of a service, finds its own address, and formats dates', async () => {
  const program = `import socket, time, datetime, os
print(len(socket.gethostbyname_ex("tasks.web")[2]), len(socket.getaddrinfo("tasks.web", 80, proto=socket.IPPROTO_TCP)))
out = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
out.connect(("8.8.8.8", 80))
print(out.getsockname()[0][:7], os.uname().nodename)
print(datetime.datetime(2026, 1, 2, 15, 4, 5).strftime("%c|%x|%-d %I %p|%Z|%%d"), time.strftime("%F %Z %z", time.gmtime(0)))`;
  const { out } = await runScript(
    cwd,
    `{ docker network create -d overlay --attachable net; docker service create --name web --network net --replicas 2 nginx; } > /dev/null
docker run --network net -h me python:3.12 python -c '${program}'`,
  );
  expect(out).toBe('2 2\n172.18. me\nFri Jan  2 15:04:05 2026|01/02/26|2 03 PM||%d 1970-01-01 UTC +0000\n');
});

it('Python treats dict keys as sets, and makedirs needs no permission for an existing folder', async () => {
  const program =
    'import os; os.makedirs("/usr", exist_ok=True); d = {"a": 1}; print({"a"} <= d.keys(), d.keys() - {"b"})';
  expect((await runScript(cwd, `docker run -u 1000 python:3.12 python -c '${program}'`)).out).toBe("True {'a'}\n");
});

it('f-strings produce the same output as in real Python', async () => {
  const program = String.raw`import datetime
n, x = datetime.datetime(2024, 3, 5, 7, 8, 9), -1234.5
print(f"{n.strftime('%H:%M')} {n:%M:%S} {'a:b'!r} {x = } {x:,.2f} {x:10,.1f} {x == 1} {{a:b}} {0.5:%}")
print(f"a {x} "  # more
      "b {x}", "{x}", rf"\d{1}", F"""{'h:80'.split(':')[1]}""")
a = f"{1}"
"{}".format(print(a))`;
  expect((await runScript(cwd, `python3 - <<'E'\n${program}\nE`)).out).toBe(
    "07:08 08:09 'a:b' x = -1234.5 -1,234.50   -1,234.5 False {a:b} 50.000000%\na -1234.5 b {x} {x} \\d1 80\n1\n",
  );
});
