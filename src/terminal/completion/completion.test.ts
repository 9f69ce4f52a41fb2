import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import { completions } from '../../imitations/machine-tools/completions';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { terminalAlias } from '../aliases/shells';
import type { CompletionContext } from '.';
import { completeAt } from '.';
import { commandAt } from './command-line';

let simulation: TestSimulation;
const aliases: Readonly<Record<string, string>> = {
  drit: 'docker exec -it',
  swap: 'docker service update --image "$2" "$1"',
  size: 'docker service scale "$1=$2"',
};

let context: CompletionContext;

beforeAll(async () => {
  simulation = await openSimulation({ speed: 1_000 });
  const { client } = simulation;
  const post = (path: string, body: unknown = {}) => client.transport.request({ method: 'POST', path, body });
  for (const image of ['mysql', 'mycat', 'nginx']) await post(`/images/create?fromImage=${image}&tag=latest`);
  await post('/networks/create', { Name: 'proxy', Driver: 'overlay' });
  for (const Name of ['go-demo', 'go-demo-db', 'web'])
    await client.services.create({ Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
  await post('/containers/create?name=box', { Image: 'nginx' });
  await post('/containers/box/start');
  await post('/containers/create?name=idle', { Image: 'nginx' });
  const files = new FileSystem();
  files.write('/home/me/talk.sh', '');
  files.write('/home/me/two words.yml', '');
  files.write('/home/me/docker-compose.yml', 'services: {cache: {image: redis}, shop: {image: nginx}}');
  files.makeFolder('/home/me/folder');
  context = {
    cwd: '/home/me',
    files,
    commands: ['docker', 'docker-compose', 'docker-machine', 'drit', 'echo'],
    variables: ['DOCKER_IP', 'HOME'],
    variable: (name) => (name === 'HOME' ? '/home/me' : undefined),
    alias: (name) => aliases[name] && terminalAlias(name, aliases[name]),
    engine: () => client,
    tools: completions,
  };
});

afterAll(() => simulation.close());

/** Returns the completions at the `|` in `line`, as they would be inserted. */
async function at(line: string): Promise<string[]> {
  const place = line.indexOf('|');
  const { choices } = await completeAt(line.replace('|', ''), place, context);
  return choices.map(({ text }) => text);
}

describe('TALK-19: Tab completion in the shell', () => {
  it.each([
    ['docker rmi my|', ['mycat', 'mysql']],
    ['docker service create --ad|', []],
    ['docker service create --mo|', ['--mode', '--mount']],
    ['docker service create --mode |', ['replicated', 'global', 'replicated-job', 'global-job']],
    ['docker service create --network=pr|', ['--network=proxy']],
    ['docker service create --network pr|', ['proxy']],
    ['swap go|', ['go-demo', 'go-demo-db']],
    ['swap go-demo my|', ['mycat', 'mysql']],
    ['size go|', ['go-demo', 'go-demo-db']],
    ['size go-demo go|', []],
    ['size --det|', ['--detach']],
    ['docker service scale go|', ['go-demo=', 'go-demo-db=']],
    ['docker service rm go-demo go|', ['go-demo-db']],
    ['docker -H x service ps w|', ['web']],
    ['docker secret create ta|', []],
    ['docker secret create key ta|', ['talk.sh']],
    ['docker cp ~/ta|', ['~/talk.sh']],
    ['cat $HOME/tw|', ['$HOME/two\\ words.yml']],
    ['cd |', ['folder/']],
    ['docker node update --availability d|', ['drain']],
    ['docker service ps --filter |', ['name=', 'node=', 'desired-state=', 'id=', 'label=', 'service=', 'runtime=']],
    ['docker node inspect swarm-2|', ['swarm-2']],
    ['docker exec -it b|', ['box']],
    ['docker start |', ['idle']],
    ['docker exec box --|', []],
    ['docker swarm |', ['ca', 'init', 'join', 'join-token', 'leave', 'unlock', 'unlock-key', 'update']],
    ['docker stack deploy -c two|', ['two\\ words.yml']],
    ['docker compose sto|', ['stop']],
    ['docker-compose logs sh|', ['shop']],
    ['docker-compose up --det|', ['--detach']],
    ['docker-machine ip swarm-3|', ['swarm-3']],
    ['drill @we|', ['@web']],
    ['drit b|', ['box']],
    ['docker-c|', ['docker-compose']],
    ['echo $DOCK|', ['$DOCKER_IP']],
    ['echo "$HO|', ['$HOME']],
    ['cat "two|', ['"two words.yml"']],
    ['cat fo|', ['folder/']],
    ['docker service ls > ta|', ['talk.sh']],
    ['echo x; docker service rm we|', ['web']],
    ['docker service create \\\n  --name x \\\n  --endpoint-mode dn|', ['dnsrr']],
    ['if docker network rm pr|', ['proxy']],
  ])('Tab offers the expected completions at the | in: %s', async (line, expected) => {
    expect(await at(line)).toEqual(expected);
  });

  it("Tab after docker --a lists its subcommands' matching options, but inserts none", async () => {
    const { choices, onlyListed } = await completeAt('docker --a', 10, context);
    expect(onlyListed).toBe(true);
    expect(choices.map(({ text }) => text)).toEqual(expect.arrayContaining(['--all', '--attach', '--availability']));
    expect(choices.find(({ text }) => text === '--availability')?.description).toContain('node update');
  });
});

describe('parsing the command at the cursor', () => {
  it.each([
    ['a | b c|', ['b'], 'c'],
    ['X=$(docker ps -q) docker rm |', ['docker', 'rm'], ''],
    ['echo $(docker service ps we|', ['docker', 'service', 'ps'], 'we'],
    ['echo "$(docker rm b|', ['docker', 'rm'], 'b'],
    ["echo 'a; b' c|", ['echo', 'a; b'], 'c'],
    ['# docker rm\ndocker |', ['docker'], ''],
    ['for i in 1; do docker rm |', ['docker', 'rm'], ''],
  ])('completion finds the command and current word at the last | in: %s', (line, words, word) => {
    const place = line.lastIndexOf('|');
    expect(commandAt(line.slice(0, place), place)).toMatchObject({ words, word });
  });

  it('commandAt finds a word that starts at or before the cursor in random shell syntax', () => {
    const pieces = ['$(', ')', '"', "'", '\\', '\n', '|', '#', ' ', 'a', '`', '>', '&&', '{'];
    let seed = 7;
    const next = () => (seed = (seed * 48_271) % 0x7fffffff);
    for (let turn = 0; turn < 2_000; turn++) {
      const text = Array.from({ length: next() % 12 }, () => pieces[next() % pieces.length]).join('');
      const places = Array.from({ length: text.length + 1 }, (_, place) => place);
      const wrong = places.filter((place) => commandAt(text, place).from > place);
      expect(wrong, text).toEqual([]);
    }
  });
});
