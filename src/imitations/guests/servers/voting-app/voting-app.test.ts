import { expect, it } from 'vitest';
import { scriptFolder } from '../../../../program/sh/testing/run';

const { run } = scriptFolder();
const start = (name: string, rest: string) => `docker run -d --network n --name ${name} ${rest} >/dev/null; sleep 10`;
const page = (options = '', tag = 'latest') =>
  `docker network create n >/dev/null; ${start('vote', `-p 80:80 ${options} instavote/vote:${tag}`)}`;
const vote = (options: string) => `curl -so /dev/null -w '%{http_code}\n' ${options} localhost`;

it("the voting app queues votes in Redis, and its worker stores each voter's last vote", async () => {
  const { out } =
    await run(`${page()}; ${start('redis', 'redis')}; ${start('db', '-e POSTGRES_PASSWORD=postgres postgres')}
    ${vote('-c jar -d vote=a')}; ${vote('-d vote=a')}; docker exec redis redis-cli llen votes
    ${start('worker', 'dockersamples/examplevotingapp_worker')}
    ${vote(`-b jar -d "vote=b'"`)}; sleep 1
    docker exec db psql -U postgres -Atc 'select vote, count(*) from votes group by vote order by vote'
    docker logs worker | grep -c '^Processing vote for '`);
  expect(out).toBe("200\n200\n2\n200\na|1\nb'|1\n3\n");
});

it('the voting app rejects a vote if Redis is missing or the request has no choice', async () => {
  expect((await run(`${page()}; ${vote('-d vote=a')}; ${vote('-d x=a')}`)).out).toBe('500\n400\n');
});

it("the voting app takes its two choices from its image's tag and its variables", async () => {
  expect((await run(`${page('-e OPTION_B=Go', 'after')}; curl -s localhost`)).out).toContain('<h3>Java vs Go!</h3>');
});
