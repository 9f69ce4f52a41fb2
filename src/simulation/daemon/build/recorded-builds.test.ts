// Compares builds and container settings with the recorded answers of engine 28.5.2 and its BuildKit.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

const files = 'mkdir -p src/sub; echo a > a.txt; echo b > b.txt; echo s > "my file"; echo 2 > src/sub/two\n';
const build = (...lines: readonly string[]) =>
  `cat > Dockerfile <<'END'\nFROM alpine\n${lines.join('\n')}\nEND\ndocker build -q -t app . > /dev/null &&`;
const inside = (script: string, flags = '') => `docker run --rm ${flags} app sh -c 'exec 2>&1; ${script}'\n`;
const printed = async (script: string) => (await run(files + script, '--nodes', '1')).out;
const owners = (paths: string) => inside(`cd /d; stat -c "%n %a %u:%g" ${paths}`);

it('BuildKit uses the later of ARG and ENV with the same name, and the classic builder always uses ENV', async () => {
  const made = `${build('ENV G=env', 'ARG G=arg H=arg', 'ENV H=env', 'RUN echo $G $H > /o')} ${inside('cat /o')}`;
  expect(await printed(`${made} export DOCKER_BUILDKIT=0; ${made}`)).toBe('arg env\nenv env\n');
});

it('a build stage inherits the ARGs of its base stage, and FROM can use platform ARGs', async () => {
  const stages = build('FROM alpine AS on-linux', 'ARG X=1', 'FROM on-$TARGETOS', 'RUN echo $X > /o');
  expect(await printed(`${stages} ${inside('cat /o')}`)).toBe('1\n');
});

it('changing the value of a build argument produces a different image', async () => {
  const steps = (id: number) =>
    build('ENV A=env', `ARG A U`, 'COPY --chown=$U a.txt /d/', 'RUN echo $A > /o').replace(
      '-q',
      `-q --build-arg U=${id}`,
    );
  const again = 'docker build -q -t app --build-arg U=2 --build-arg A=arg . > /dev/null';
  expect(await printed(`${steps(1)} ${steps(2)} ${owners('a.txt')} ${again}; ${inside('cat /o')}`)).toBe(
    'a.txt 644 2:2\narg\n',
  );
});

it("COPY . doesn't copy a Dockerfile that was read from stdin", async () => {
  const made = 'sleep 0.0003; printf "FROM alpine\\nCOPY . /d" | docker build -q -t app -f - src > /dev/null';
  expect(await printed(`${made}; ${inside('ls -A /d')}`)).toBe('sub\n');
});

it('ENV keeps the position of a redefined variable, and expands $$ to nothing', async () => {
  const env = build('ENV A=1 B="p$$w"', 'ENV A=2');
  expect(await printed(`${env} docker inspect -f '{{slice .Config.Env 1}}' app`)).toBe('[A=2 B=pw]\n');
});

it('directories created by COPY, ADD and WORKDIR belong to the --chown owner or the current USER', async () => {
  const copies = build(
    'COPY --chown=7 --chmod=+x a.txt /d/x/',
    'RUN mkdir -m 700 /d/sub',
    'COPY --chown=:8 src /d',
    'ADD --chown=3:4 pack.tar /d/p/',
    'USER 5:6',
    'WORKDIR /d/w/v',
  );
  expect(await printed(`tar cf pack.tar src; ${copies} ${owners('. x/a.txt sub p/src w')}`)).toBe(
    '. 755 7:7\nx/a.txt 755 7:7\nsub 755 0:8\np/src 755 3:4\nw 755 5:6\n',
  );
});

it('COPY --from keeps the owner and mode of files, but not those of the source directory', async () => {
  const stages = build('COPY --chown=9:9 --chmod=750 a.txt /o/', 'FROM alpine', 'COPY --from=0 /o /d');
  expect(await printed(`${stages} ${owners('. a.txt')}`)).toBe('. 755 0:0\na.txt 750 9:9\n');
});

it('COPY treats a variable as one path, and copies several files to a target without a trailing slash', async () => {
  const copies = build('ENV F="my file"', 'WORKDIR /d', 'COPY $F a.txt /d', "COPY b.txt '$F'");
  expect(await printed(`${copies} ${inside('ls')}`)).toBe('$F\na.txt\nmy file\n');
});

it('a build leaves out the files that Dockerfile.dockerignore excludes', async () => {
  const list = `printf '*\\n!a.txt\\n' > Dockerfile.dockerignore`;
  expect(await printed(`${list}; ${build('COPY . /d')} ${inside('ls /d')} rm Dockerfile.*`)).toBe('a.txt\n');
});

it('a quoted << starts no here-document in a Dockerfile, and steps can write to volumes and cache mounts', async () => {
  const steps = build(
    'VOLUME /v',
    'COPY <<my-file /v/o\na\\b\nmy-file',
    'RUN --mount=type=cache,target=/c echo "x <<EOF" > /c/f && cat /c/f >> /v/o',
    'RUN cat << EOF >> /v/o\nspaced\nEOF',
  );
  expect(await printed(`${steps} ${inside('cat /v/o')}`)).toBe('ab\nx <<EOF\nspaced\n');
});

it.each([
  ['ENV A', 'ENV must have two arguments'],
  ["LABEL d It's mine", 'looking for matching single-quote'],
  ['COPY "my file" /d/', 'looking for matching double-quote'],
  ['COPY a.txt /d\nCOPY b.txt /d/b', 'mkdir /d: not a directory'],
  ['COPY --from=$S /a /a', 'variable expansion is not supported for --from'],
  ['RUN <<EOF\n#!/bin/sh -e\nfalse\ntrue\nEOF', '"/bin/sh -c /dev/pipes/EOF" did not complete successfully'],
  ['CMD ["echo hello"]', 'exec: "echo hello": executable file not found in $PATH'],
  ['WORKDIR /app\nCOPY --chmod=755 a.txt run.sh\nCMD ["run.sh"]', 'exec: "run.sh": executable file not found in $PATH'],
])("building and running a Dockerfile with %j fails with Docker's error", async (lines, message) => {
  expect((await run(`${files}${build(lines)} docker run app`, '--nodes', '1')).err).toContain(message);
});

it('a tmpfs has the mode of the directory it covers, and runs programs only with the exec option', async () => {
  const script = 'stat -c %a /a /b; for d in a b; do echo echo ran > /$d/s; chmod +x /$d/s; /$d/s; done';
  expect(await printed(`${build('RUN mkdir /a')} ${inside(script, '--tmpfs /a --tmpfs /b:exec')}`)).toBe(
    '755\n1777\nsh: /a/s: Permission denied\nran\n',
  );
});

it('a container obeys its --ulimit options, and refuses operations whose capability it lacks', async () => {
  const flags = '--cap-drop chown --ulimit memlock=65536:131072 --ulimit nofile=100:200';
  const script = 'ulimit -l; ulimit -Sn 150; sh -c "ulimit -n"; ulimit -n 300; hostname x; chown 5 /tmp';
  expect((await printed(`${build()} ${inside(script, flags)}`)).split('\n')).toEqual([
    '64',
    '150',
    'sh: error setting limit: Operation not permitted',
    'hostname: sethostname: Operation not permitted',
    'chown: /tmp: Operation not permitted',
    '',
  ]);
});

it('COPY --chown with an unknown user falls back to root, unless a package may have added the user', async () => {
  const copy = 'COPY --chown=nosuch:nosuch a.txt /d/';
  const both = `${build(copy)} ${owners('a.txt')} ${build('RUN apk add nosuch', copy)} ${owners('a.txt')}`;
  expect(await printed(both)).toBe('a.txt 644 0:0\na.txt 644 1000:1000\n');
});
