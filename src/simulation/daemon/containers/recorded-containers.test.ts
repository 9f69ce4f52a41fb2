// Compares copies, mounts, logs and signals of containers with the recorded answers of engine 28.5.2.
import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

const image = `docker build -q -t app - > /dev/null <<END
FROM busybox
RUN mkdir -p /app/sub /v && echo v > /v/f && chown 5:6 /app && chmod 750 /app
VOLUME /v
END
`;
const printed = async (script: string) => (await run(`exec 2>&1; ${image}${script}`, '--nodes', '1')).out;
const started = (flags = '') => `docker run -d --name box ${flags} app sleep 99 > /dev/null;`;

it("docker export leaves out files written to volumes, and docker commit keeps only the image's volumes", async () => {
  const script = `${started('-v data:/w')} docker exec box touch /v/n /w/n
docker export box | tar t | grep '^[vw]/'; docker inspect -f '{{json .Config.Volumes}}' $(docker commit box)`;
  expect(await printed(script)).toBe('v/\nv/f\nw/\n{"/v":{}}\n');
});

it('docker diff lists files whose mode or modification time changed', async () => {
  const script = `${started()} docker exec box sh -c 'chmod 777 /app; touch /etc/passwd'; docker diff box`;
  expect(await printed(script)).toBe('C /app\nC /etc\nC /etc/passwd\n');
});

it("docker cp keeps the target directory's owner, and follows a symlink only with -L", async () => {
  const script = `${started()} mkdir -p d; echo 1 > d/f; ln -sf f d/l
docker cp d/. box:/app; docker cp d/l box:/a; docker cp -L d/l box:/b
docker exec box stat -c '%a %u:%g' /app; docker exec box stat -c %F /a /b`;
  expect(await printed(script)).toBe('750 5:6\nsymbolic link\nregular file\n');
});

it("docker cp doesn't replace a mounted file, and doesn't see the files in a tmpfs", async () => {
  const script = `${started('--tmpfs /t')} echo z > z; docker cp z box:/etc/hosts
docker exec box touch /t/q; docker cp box:/t/q .; docker cp z box:/t/; docker exec box ls /t`;
  expect(await printed(script)).toMatch(
    /^.*RemoveAll hosts: device or resource busy\n.*Could not find the file \/t\/q in container box\nq\n$/,
  );
});

it('docker cp of a secret copies an empty file', async () => {
  const script = `echo word | docker secret create pw - > /dev/null
docker service create -q --secret pw busybox sleep 99 > /dev/null; docker cp $(docker ps -q):/run/secrets/pw .; wc -c < pw`;
  expect(await printed(script)).toBe('0\n');
});

it('nested mount points stay in a volume, and a tmpfs has the mode of the directory it covers', async () => {
  const script = `echo z > z; docker run -v data:/a -v /a/b -v $PWD/z:/a/z --tmpfs /app app stat -c %a /app
docker run -v data:/x app sh -c 'stat -c %F /x/b; wc -c < /x/z'`;
  expect(await printed(script)).toBe('750\ndirectory\n0\n');
});

it('docker logs --tail counts from the end of the whole log, even with --until', async () => {
  const script = `docker run --name box app sh -c 'echo a; echo b; sleep 9; echo c' > /dev/null
docker logs --tail 2 --until 5s box`;
  expect(await printed(script)).toBe('b\n');
});

it('a health check that times out keeps its output', async () => {
  const script = `${started("--health-cmd 'echo pre; sleep 9' --health-interval 1s --health-timeout 1s")} sleep 3
docker inspect -f '{{(index .State.Health.Log 0).Output}}' box`;
  expect(await printed(script)).toBe('Health check exceeded timeout (1s): pre\n\n');
});

it.each([
  ['exit', 143],
  ['echo bye; exit', 143],
  ['kill 0; exit 4', 139],
])('docker stop makes a waiting shell with the TERM trap "%s" exit with %d', async (trap, code) => {
  const script = `docker run -d --name box app sh -c 'trap "${trap}" TERM; sleep 99 & wait' > /dev/null
sleep 1; docker stop box; docker wait box`;
  expect(await printed(script)).toBe(`box\n${code}\n`);
});
