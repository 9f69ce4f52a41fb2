import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const folder = scriptFolder();
const printed = async (text: string) => (await folder.run(`#!/bin/bash\n${text}`)).out;

it("BusyBox's crond runs the jobs that are due, with the container's variables", async () => {
  const out = await printed(`docker run -d --name jobs -e WHO=me alpine sh -c '
    printf "#!/bin/sh\\necho part" > /etc/periodic/15min/job; chmod +x /etc/periodic/15min/job
    (crontab -l; echo "2-9/5 0 * jan thu echo \\$WHO; date +%M"; echo "* * * * fri echo never") | crontab -
    crond -f' > /dev/null; sleep 930; docker logs jobs`);
  expect(out).toBe('me\n02\nme\n07\npart\n');
});

it("Debian's cron hides the container's variables and job output, and ignores files with a dot in the name", async () => {
  const out = await printed(`docker run -e WHO=me debian sh -c '(apt-get update; apt-get install -y cron) > /dev/null
    echo "* * * * * root echo lost; echo [\\$WHO] > /proc/1/fd/1" | tee /etc/cron.d/job > /etc/cron.d/job.txt
    cron; sleep 60'`);
  expect(out).toBe('[]\n');
});

it('socat forwards a port, and closes connections while its target is gone', async () => {
  const out = await printed(`{ docker network create inner
    docker run -d --name web --network inner alpine/socat TCP-LISTEN:80,fork SYSTEM:'echo HTTP/1.0 200; echo; echo hello'
    docker run -d --network inner -p 81:81 alpine/socat tcp-listen:81,fork,reuseaddr tcp-connect:web:80; } > /dev/null
    curl -s localhost:81; docker rm -f web; curl -s localhost:81; echo $?`);
  expect(out).toBe('hello\nweb\n52\n');
});

it.each([
  ['-e MYSQL_USER=root -e MYSQL_ROOT_PASSWORD=pw mysql:8', 'cannot be used for the root user'],
  ['-e POSTGRES_PASSWORD=pw -e POSTGRES_PASSWORD_FILE=/etc/hostname postgres', 'but are exclusive'],
  ['redis redis-server /etc/absent.conf', "can't open config file"],
  [`redis sh -c 'redis-server --requirepass $UNSET'`, 'wrong number of arguments'],
])("docker run %s exits with code 1 and the server's error", async (words, message) => {
  expect(await printed(`timeout 60 docker run ${words} 2>&1; echo status $?`)).toMatch(
    new RegExp(`${message}.*\\nstatus 1\\n$`),
  );
});

it('MySQL logs the root password that it generates, and requires it', async () => {
  const out = await printed(`docker run -d --name db -e MYSQL_RANDOM_ROOT_PASSWORD=1 mysql:8 > /dev/null; sleep 40
    password=$(docker logs db | sed -n 's/.*GENERATED ROOT PASSWORD: //p')
    docker exec db mysql -Ne 'select 1'; docker exec db mysql -p$password -Ne 'select 2'`);
  expect(out).toBe('2\n');
});

it('su - starts in the home directory, setpriv changes the user, and memcached reports its version', async () => {
  const out = await printed(`docker run debian sh -c 'useradd -m app; su - app -c pwd; setpriv --reuid=app whoami
    wc -c < /proc/sys/kernel/random/uuid'
    docker run -d -p 11211:11211 memcached > /dev/null; sleep 1; echo version | nc localhost 11211`);
  expect(out).toBe('/home/app\napp\n37\nVERSION 1.6.38\r\n');
});

it('an unknown image keeps running with the command cron, which may be its own program', async () => {
  const out = await printed(`docker run -d acme/shop cron > /dev/null; sleep 5; docker ps --format '{{.State}}'`);
  expect(out).toBe('running\n');
});
