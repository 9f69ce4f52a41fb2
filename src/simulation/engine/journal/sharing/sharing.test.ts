// Tests that a swarm built by a script loses its secrets when it is shared, and still works.
import fs from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { EngineClient } from '../../../../client/engine-client';
import { openSimulation } from '../../../../client/simulation';
import { scriptFolder } from '../../../../program/sh/testing/run';
import { FileSink } from '../../listeners/file-sink';
import { nodeTimers } from '../../listeners/host-timers';
import { listenHttp } from '../../listeners/http-listener';
import { withoutSecrets } from './without-secrets';

const { run } = scriptFolder();
const { cwd: stored } = scriptFolder();

/** Runs a script on a stored swarm, and returns its journal. */
async function session(name: string, script: string) {
  const sink = new FileSink(`${stored}/${name}`);
  const swarm = await openSimulation({ config: { nodes: 1 }, host: nodeTimers, speed: 200, sink, reopen: true });
  const place = { kind: 'tcp', host: '127.0.0.1', port: 0 } as const;
  const listener = await listenHttp(place, (request) => swarm.live.request('swarm-1', request));
  const ran = await run(script, '--host', listener.address);
  const journal = await new EngineClient(swarm.transportFor('swarm-1')).lab.journal();
  await listener.close();
  await swarm.live.store();
  await swarm.close();
  return { ...ran, lines: journal.trimEnd().split('\n') };
}

/** Returns the canary secrets in a journal, including those in base64. */
function secretsIn(lines: readonly string[]): string[] {
  const text = lines.join('\n');
  const decoded = text.split('"').map((part) => Buffer.from(part, 'base64').toString());
  return [...new Set(`${text} ${decoded.join(' ')}`.match(/(?<=canary_?)[a-z]+/gi))].sort();
}

const script = `set -e
mkdir -p site/.git; echo hello > site/index.html; echo Canary_git > site/.git/config; echo Canary_unused > notes
printf 'MODE=fast\\r\\nexport API_KEY="Canary_dotenv x"\\r\\n' > site/.env
{ seq 20000; echo Canary_swarm; } > site/large
cat > Dockerfile <<'E'
FROM nginx:alpine
ARG NPM_TOKEN FOLDER=site
ENV A=1 \\
  DB_PASSWORD="Canary_image"
ENV OLD_SECRET Canary_old
RUN --mount=type=secret,id=t,required test -s /run/secrets/t
COPY $FOLDER /usr/share/nginx/html
E
image=$(T=Canary_build docker build -q --secret id=t,env=T --build-arg NPM_TOKEN=Canary_argument .)
docker run -d --name web -e DB=postgres://u:Canary_url%21@db/x -e TOKEN_TTL=15m $image
docker commit -c 'ENV A_SECRET=Canary_commit' web me/copy
docker login -u me -p Canary_login; docker push -q me/copy; docker rmi me/copy
echo Canary_swarm | docker exec -i web sh -c 'cat > /typed'
echo Canary_swarm | docker secret create s -; printf postgres | docker secret create user -
echo 'requirepass canaryword' | docker config create c -
docker service create -d --name db --secret s --secret user -e POSTGRES_PASSWORD_FILE=/run/secrets/s postgres
docker service create -d --name cache --config c -e REDIS_PASSWORD=canaryword redis redis-server /c
printf Canary_removed | docker secret create old -
docker service create -d --name rotated --secret source=old,target=/key nginx
docker exec web sleep 30; docker service update -d --secret-rm old rotated; docker exec web sleep 20; docker secret rm old
docker service create -d --name plain -e ANY=Canary_any -l a.basicauth.users=me:Canary_label --container-label token=Canary_own \\
  --health-cmd 'redis-cli -a Canary_flag ping | grep PONG' --health-interval 2s redis --requirepass Canary_flag
docker run -d --name open -e ALLOW_EMPTY_PASSWORD=yes bitnami/redis
docker run -d --name usual -e PASSWORD=redis redis --requirepass redis
docker run -e MYSQL_PWD=canarylog alpine sh -c 'echo $MYSQL_PWD; echo a line that is long enough to be shared has $MYSQL_PWD'
docker volume create -o type=cifs -o device=//h/s -o o=username=u,password=Canary_volume share
mkdir -p /srv/shared; echo Canary_file > /srv/shared/pw
cat > compose.yml <<'E'
services: {x: {image: postgres, container_name: own, secrets: [a, b], environment: [POSTGRES_PASSWORD_FILE=/run/secrets/a]}}
secrets: {a: {file: /srv/shared/pw}, b: {environment: B}}
E
B=Canary_compose docker compose -p p up -d; docker exec web sleep 20`;

const questions = `docker exec web sleep 20; docker ps --format '{{.Names}}' | cut -d. -f1 | sort | xargs
docker exec web sh -c 'curl -s localhost; echo $A $TOKEN_TTL; cd /usr/share/nginx/html; grep -c MODE=fast .env; wc -l < large'
docker exec $(docker ps -qf name=cache) sh -c 'redis-cli ping | grep -o NOAUTH; redis-cli -a $REDIS_PASSWORD ping'
docker run --rm me/copy printenv TOKEN_TTL
docker exec usual sh -c 'redis-cli -a $PASSWORD ping'
docker exec $(docker ps -qf name=db.1) sh -c 'PGPASSWORD=$(cat /run/secrets/s) psql -h $(hostname -i) -U postgres -Atc "select 7"'`;

const journals: Record<string, string[]> = {};
beforeAll(async () => {
  const { status, err, lines } = await session('own', script);
  expect(status, err).toBe(0);
  journals.requests = lines;
  journals.state = (await session('own', 'true')).lines;
});

describe.each([
  [
    'requests',
    'any argument build commit compose dotenv file flag git image label log login old own removed swarm unused url volume word',
  ],
  [
    'state',
    'any argument commit compose dotenv file flag git image label log login old own removed swarm url volume word',
  ],
])("a shared journal that holds the swarm's %s", (form, secrets) => {
  it('a shared journal contains none of the original secrets', () => {
    expect(secretsIn(journals[form]!).join(' ')).toBe(secrets);
    expect(secretsIn(withoutSecrets(journals[form]!))).toEqual([]);
  });

  it('the servers in a shared journal still run, and accept their replaced passwords', async () => {
    fs.writeFileSync(`${stored}/${form}`, `${withoutSecrets(journals[form]!).join('\n')}\n`);
    const { out, err } = await session(form, questions);
    expect(out, err).toBe(
      'cache db open own plain rotated usual web\nhello\n1 15m\n1\n20001\nNOAUTH\nPONG\n15m\nPONG\n7\n',
    );
  });

  it('redacting a shared journal a second time changes nothing', () => {
    const shared = withoutSecrets(journals[form]!);
    expect(withoutSecrets(shared)).toEqual(shared);
  });
});
