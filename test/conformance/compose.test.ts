import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runShell, steady } from './shell/run';

const folder = path.join(import.meta.dirname, 'shell');

/**
 * The output of docker-compose 1.29.2 for the same commands and project, run against `swarmscope serve`. Containers
 * that are started, stopped or pulled together finish in any order.
 */
const recorded = fs.readFileSync(path.join(folder, 'docker-compose.recorded.txt'), 'utf8');

/** Splits a transcript into the output of each command. Sorts the lines of commands that work in parallel. */
function steps(text: string): Map<string, string> {
  const result = new Map<string, string>();
  for (const [index, step] of text.split(/^=== /m).slice(1).entries()) {
    const [command = '', ...lines] = step.split('\n');
    const kept = lines
      .filter((line) => !/^Pulling \w+ +\.\.\. (?!done)\w/.test(line))
      // Drops container logs, because the recording ran other servers with other logs.
      .filter((line) => !/^\W*(?:\d+m)?\w+_\d+ +\|/.test(line))
      .map((line) =>
        line.replace(/[0-9a-f]{64}|^[0-9a-f]{12}$/g, 'ID').replace(/^(\w+ +)\d+ +\d+ +0 +\d\d:\d\d/, '$1…'),
      );
    result.set(`${index} ${command}`, (/ (start|pull)$/.test(command) ? kept.sort() : kept).join('\n'));
  }
  return result;
}

it('TALK-22: the built-in docker-compose prints the same as the recorded real one', async () => {
  const commands = [...recorded.matchAll(/^=== (.*)$/gm)].map(
    ([, command]) => `echo "=== ${command}"; ${command}; echo "--- $?"`,
  );
  const text = await runShell(['-c', commands.join('\n')], [path.join(folder, 'docker-compose.yml')]);
  const [ours, theirs] = [steps(text.replace(/exit status 0\n$/, '')), steps(recorded)];
  expect(ours.size).toBe(27);
  for (const [command, lines] of theirs) expect({ command, lines: ours.get(command) }).toEqual({ command, lines });
});

it('TALK-22: Ctrl-C in docker-compose up only stops containers; down removes them, and down -v the volume', async () => {
  const list =
    'docker ps -a --format "{{.Names}} {{.Status}}"; docker network ls | grep shop; docker volume ls -q | grep shop';
  const script = `timeout -s INT 60 docker-compose up 2>&1 | grep -v Pull; ${list}; docker-compose down 2>&1 | tail -1; ${list}; docker-compose down -v`;
  const text = await runShell(['-c', script], [path.join(folder, 'docker-compose.yml')]);
  const [before, after] = text.split('Removing network shop_default\n', 2);
  expect(before).toContain('start worker processes');
  expect(before).toContain('Gracefully stopping... (press Ctrl+C again to force)');
  expect(before).toMatch(/^shop_web_1 Exited \(0\)[^\n]*\nshop_db_1 Exited \(0\)/m);
  expect(before).toMatch(/shop_default +bridge +local\nshop_data\n/);
  expect(after).toMatch(/^shop_data\n/);
  expect(text).toContain('Removing volume shop_data');
});

it('TALK-20: docker-compose down keeps anonymous volumes, and down -v removes those of existing containers', async () => {
  const count = 'docker volume ls -q | wc -l';
  const up = 'docker-compose up -d 2>/dev/null';
  const script = `${up}; ${count}; docker-compose down 2>/dev/null; ${count}; ${up}; docker-compose down -v 2>/dev/null; ${count}`;
  const text = await runShell(['-c', script], [path.join(folder, 'docker-compose.yml')]);
  // The real docker-compose left the same numbers of volumes.
  expect(text.match(/^\d$/gm)).toEqual(['3', '3', '2']);
});

it('docker-compose config prints every form of each entry the same as the real tool', async () => {
  const forms = path.join(folder, 'forms');
  const files = ['docker-compose.yml', 'a.env'].map((name) => path.join(forms, name));
  const text = await runShell(['-c', 'docker-compose config | sed "s#$PWD#/FOLDER#g"'], files);
  const expected = fs.readFileSync(path.join(forms, 'recorded.txt'), 'utf8');
  expect(text).toBe(`${expected}exit status 0\n`);
});

it('the built-in docker compose behaves and prints like Compose 2.36', async () => {
  const plugin = path.join(folder, 'plugin');
  const lines = fs.readFileSync(path.join(plugin, 'commands.sh'), 'utf8').trim().split('\n').slice(1);
  const script = lines.map(
    (line) => `echo ${JSON.stringify(`=== ${line}`).replaceAll('$', '\\$')}; ${line}; echo "--- $?"`,
  );
  const text = await runShell(['-c', script.join('\n')], [path.join(plugin, 'compose.yaml')]);
  // Drops the pull's progress lines, whose number depends on timing.
  const kept = steady(text).replace(/^ \w+ (?:Downloading|Extracting|Pulling fs layer|Verifying Checksum).*\n/gm, '');
  await expect(kept.replace(/\/\S*\/shop\//g, '/FOLDER/')).toMatchFileSnapshot(path.join(plugin, 'expected.txt'));
});

it('TALK-22: Ctrl-C in docker compose up stops the containers, and a second Ctrl-C kills those still running', async () => {
  const stubborn =
    'services: {a: {image: alpine, command: "sh -c \'trap : TERM; while :; do sleep 1; done\'", stop_grace_period: 1h}}';
  const script = [
    'timeout -s INT 30 docker compose up; echo "--- $?"',
    'docker compose ps -a --format "{{.Name}} {{.Status}}"',
    'docker compose down >/dev/null 2>&1',
    `echo ${JSON.stringify(stubborn)} > stubborn.yml`,
    // The second signal arrives while Compose still waits for the container to stop.
    'docker compose -f stubborn.yml up & sleep 20; kill -INT $!; sleep 5; kill -INT $!; wait $!; echo "--- $?"',
    'docker compose -f stubborn.yml ps -a --format "{{.Name}} {{.State}} {{.ExitCode}}"',
  ].join('\n');
  const text = await runShell(['-c', script], [path.join(folder, 'plugin/compose.yaml')]);
  expect(text).toContain('start worker process 30\nGracefully stopping... (press Ctrl+C again to force)\n');
  expect(text).toMatch(/ Container shop-db-1 {2}Stopped\n\n--- 124\nshop-db-1 Exited \(0\).*\nshop-web-1 Exited \(0\)/);
  expect(text).toMatch(
    /Gracefully stopping[\s\S]*Container shop-a-1 {2}Stopped\n\n--- 130\nshop-a-1 exited 137\nexit status 0\n$/,
  );
});

it('docker compose joins all networks, keeps anonymous volumes on re-creation, and removes orphans on request', async () => {
  const service = '{image: nginx, networks: [one, two], volumes: [/data]}';
  const script = `
    printf 'services:\\n  a: ${service}\\n  b: {image: nginx, networks: [one]}\\nnetworks: {one: {}, two: {}}\\n' > two.yml
    printf 'services:\\n  a: ${service}\\nnetworks: {one: {}, two: {}}\\n' > one.yml
    look() { docker inspect -f '{{len .NetworkSettings.Networks}} {{(index .Mounts 0).Name}}' shop-a-1; }
    docker compose -f two.yml up -d 2>/dev/null; look
    docker compose -f two.yml up -d --force-recreate 2>/dev/null; look
    docker compose -f two.yml restart nosuch 2>&1
    COMPOSE_REMOVE_ORPHANS=1 docker compose -f one.yml up -d 2>/dev/null
    docker ps -a --format '{{.Names}}'`;
  const [before, after, ...rest] = (await runShell(['-c', script], [path.join(folder, 'docker-compose.yml')])).split(
    '\n',
  );
  expect(before).toMatch(/^2 [0-9a-f]{64}$/);
  expect(after).toBe(before);
  expect(rest.slice(0, 2)).toEqual(['no such service: nosuch', 'shop-a-1']);
});

it('docker compose and docker-compose wait for --timeout, not stop_grace_period, before they kill', async () => {
  const script = `
    echo 'services: {a: {image: alpine, command: "sh -c \\"trap : TERM; while :; do sleep 1; done\\"", stop_grace_period: 1h}}' > a.yml
    for compose in 'docker compose' docker-compose; do
      passed() { before=$(date +%s); $compose -f a.yml "$@" >/dev/null 2>&1; echo "$1 $(($(date +%s) - before))"; }
      $compose -f a.yml up -d 2>/dev/null; sleep 5
      passed restart -t 20; sleep 5
      passed up -d --force-recreate -t 40; sleep 5
      passed stop -t 60
      $compose -f a.yml start 2>/dev/null >&2; sleep 5
      passed down -t 80
    done`;
  const text = await runShell(['-c', script], [path.join(folder, 'docker-compose.yml')]);
  const passed = [...text.matchAll(/^(\w+) (\d+)$/gm)];
  const tens = passed.map(([, name, seconds]) => `${name} ${Math.floor(Number(seconds) / 10) * 10}`);
  const expected = ['restart 20', 'up 40', 'stop 60', 'down 80'];
  expect(tens).toEqual([...expected, ...expected]);
});

it('docker compose port and exec pick the same container, one-off ones last; config refuses an unknown service', async () => {
  const script = `
    printf 'services: {a: {image: nginx, ports: [80], deploy: {replicas: 2}}}' > a.yml
    export COMPOSE_FILE=a.yml
    docker compose up -d 2>/dev/null
    docker compose exec --index 2 a hostname; docker inspect -f '{{.Config.Hostname}}' shop-a-2
    docker compose run -d --service-ports a >/dev/null 2>&1
    docker rm -f shop-a-1 >/dev/null
    look() { docker inspect -f '{{.Config.Hostname}} {{(index (index .NetworkSettings.Ports "80/tcp") 0).HostPort}}' $1; }
    meant() { echo $(docker compose exec a hostname) $(docker compose port a 80 | cut -d: -f2); }
    look shop-a-2; meant
    docker compose run -d --service-ports a >/dev/null 2>&1
    docker rm -f shop-a-2 >/dev/null
    look $(docker ps -lq); meant
    docker compose config nosuch 2>&1`;
  const text = await runShell(['-c', script], [path.join(folder, 'docker-compose.yml')]);
  const [indexed, own, second, meant, newest, left, refusal] = text.split('\n');
  expect(indexed).toBe(own);
  expect(second).toMatch(/^[0-9a-f]{12} \d+$/);
  expect(meant).toBe(second);
  expect(newest).toMatch(/^[0-9a-f]{12} \d+$/);
  expect(left).toBe(newest);
  expect(refusal).toBe('no such service: nosuch');
});

it('docker compose pulls a missing image by default, and otherwise follows pull_policy', async () => {
  const one = (policy: string, image: string) =>
    `printf 'services: { web: { image: ${image}, pull_policy: ${policy} } }' > ${policy}.yaml; ` +
    `docker compose -p ${policy} -f ${policy}.yaml up -d 2>&1 | grep -cE 'web Pulled'`;
  const script = ['docker pull -q nginx', one('missing', 'nginx'), one('always', 'nginx'), one('never', 'redis')];
  const plain = `printf 'services: { web: { image: httpd } }' > plain.yaml; docker compose -p plain -f plain.yaml up -d 2>&1 | grep -cE 'web Pulled'`;
  const text = await runShell(['-c', [...script, plain].join('\n')], []);
  expect(text.match(/^\d$/gm)).toEqual(['0', '1', '0', '1']);
});
