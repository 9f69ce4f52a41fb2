// Checks that each command that a form shows, when parsed by the CLI, produces the form's spec.
import { afterAll, expect, it, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { ServiceSpec } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import { splitWords } from '../../formats/words';
import { Api } from '../../terminal/docker/api';
import { dockerCommand, findCommand } from '../../terminal/docker/command';
import { parseArguments } from '../../terminal/docker/flags/parse';
import { updatedSpec } from '../../terminal/docker/service/update-spec';
import { DataListing } from '../../views/model/data-listing';
import { createCommand, updateCommand } from './service-command';
import { serviceLists } from './service-lists';
import { typedServices } from './typed-service';

// Loads only the service parser, because the whole shell takes seconds to load.
vi.mock('../../terminal/swarm-shell', () => import('../../terminal/docker/service/typed'));

const simulation = await openSimulation({ speed: 0 });
afterAll(() => simulation.close());
const { client } = simulation;
const { Id: network } = await client.networks.create({ Name: 'shop', Driver: 'overlay' });
await client.secrets.create({ Name: 'key', Data: 'YQ==' });
await client.configs.create({ Name: 'site', Data: 'YQ==' });

const place = {
  client: new EngineClient(new ReadOnlyTransport(client.transport)),
  folder: '/here',
  readFile: async () => Buffer.from('A=1\n'),
};
const typed = async (text: string) => (await typedServices(text, place, [], network))[0]!.spec;
const commandOf = (spec: ServiceSpec) => createCommand(spec, () => 'shop');

it.each([
  ['web nginx --replicas 5', '--name web --replicas 5 --network shop nginx:latest'],
  ['web -p 80:80 nginx:1 --env-file f', '--name web --network shop --publish 80:80 --env A=1 nginx:1'],
  ['redis --replicas=2', '--name redis --replicas 2 --network shop redis:latest'],
  ['my/app --name a', '--name a --network shop my/app:latest'],
  ['c redis -- --save 1', '--name c --network shop redis:latest --save 1'],
  ['util alpine', '--name util --network shop alpine:latest sleep infinity'],
  ['util alpine ping -c 1 web', '--name util --network shop alpine:latest ping -c 1 web'],
  ['$ sudo docker service create \\   --name c \\ -d redis --save 1 # fast', '--name c redis:latest --save 1'],
  [
    String.raw`docker service create -e "A=\d\$" a sh -c 'echo $A; b'`,
    String.raw`--env 'A=\d$' a:latest sh -c 'echo $A; b'`,
  ],
])('the new-service form turns the input "%s" into a docker service create command', async (text, made) =>
  expect(commandOf(await typed(text)).text).toBe(`docker service create ${made}`),
);

it.each([
  ['web nginx --replica 5', 'unknown flag: --replica'],
  ['web nginx --secret none', 'secret not found: none'],
  ['docker run nginx', 'Swarm terminal'],
  ['docker service create --name a', 'Add the image'],
  ['docker service create -e "A=$B" a', 'can’t evaluate the shell expression $B'],
  ['docker service create a && ls', 'can’t evaluate the shell expression &'],
])('the new-service form refuses the input "%s", and says why', (text, why) =>
  expect(typed(text)).rejects.toThrow(why),
);

const ofForms = `--replicas 0 --network name=shop,alias=a -p 53:53/udp -p published=1,target=2,mode=host -e 'A=b c' -l a=b --hostname h
  --secret source=key,target=k,mode=0400 --config site --mount 'src=v,dst=/v,ro,"volume-opt=o=a,b"' --entrypoint 'sh -c' --endpoint-mode dnsrr
  --health-cmd 'a || b' --health-interval 1s --health-timeout 2s --health-retries 4 --health-start-period 1m --constraint node.role==worker
  --replicas-max-per-node 2 --reserve-memory 12345678 --limit-memory 1g --limit-cpu .5 --reserve-cpu 1 --update-delay 1s --update-parallelism 0
  --update-order start-first --update-failure-action rollback --update-max-failure-ratio .5 --restart-condition none`;

it.each([
  ofForms,
  `--mode replicated-job --replicas 3 --max-concurrent 2 -u 1 -w /w --group g --init -t --read-only --stop-signal INT --stop-grace-period 1s
  --host a:10.0.0.1 --dns 10.0.0.2 --dns-search a.b --dns-option ndots:2 --cap-add NET_ADMIN --cap-drop ALL --sysctl a=1 --ulimit nofile=1:2
  --log-driver x --log-opt a=b --container-label c=d --placement-pref spread=node.labels.a --generic-resource gpu=1 --no-healthcheck
  --restart-max-attempts 2 --restart-window 1m --limit-pids 9 --credential-spec config://site --mount type=tmpfs,dst=/t,tmpfs-size=1m`,
])('parsing the create command shown for a spec produces the same spec (case %#)', async (flags) => {
  const spec = await typed(`docker service create ${flags} nginx a "it's"`);
  expect(await typed(commandOf(spec).text)).toEqual(spec);
});

it.each([
  ['--update-monitor 5s --restart-delay 5s', ofForms],
  ['--no-healthcheck', '--health-cmd a --health-interval 1s'],
  ['--no-healthcheck', ''],
  ['-p 1:80 -p 2:80 --secret key -e A=1 --mount dst=/a', '-p 2:80 --secret src=key,target=b -e A=2 --mount dst=/a,ro'],
])('the generated update command turns one spec into another, in both directions (case %#)', async (...both) => {
  const specs = await Promise.all(both.map((flags) => typed(`--name web ${flags} nginx`)));
  const { path, flags } = findCommand(findCommand(dockerCommand, 'service')!, 'update')!;
  const how = {
    command: path,
    flags,
    verbatim: false,
    place: { env: {}, cwd: '/', readText: async () => '' },
    warn() {},
  };
  const api = new Api(client, undefined, new AbortController().signal);
  for (const [from, to] of [specs, specs.toReversed()] as [ServiceSpec, ServiceSpec][]) {
    let made = from;
    for (const command of updateCommand(from, to, () => 'shop').text.split(' && '))
      made = await updatedSpec(api, (await parseArguments(splitWords(command).slice(3), how)).values, made);
    const words = (spec: ServiceSpec) => splitWords(commandOf(spec).text).sort();
    expect(words(made)).toEqual(words(to));
  }
});

it('the command that a form displays hides passwords and tokens', async () => {
  const { text, shown } = commandOf(
    await typed(
      '-e DB_PASSWORD=hunter2 -l token=hunter2 --mount dst=/a,volume-opt=password=hunter2 redis --requirepass hunter2',
    ),
  );
  expect(text.match(/hunter2/g)).toHaveLength(4);
  expect(shown).not.toContain('hunter2');
});

it('editing the list of mounts keeps all fields of the unchanged entries', () => {
  const { mounts } = serviceLists(new DataListing(client, () => {}), '/here');
  const old = { Type: 'bind', Source: '/a', Target: '/a', BindOptions: { CreateMountpoint: true } } as const;
  const spec = { Name: 'a', TaskTemplate: { ContainerSpec: { Mounts: [old] } } };
  expect(mounts.write([...mounts.read(spec), './b:/b:ro'], spec).TaskTemplate.ContainerSpec?.Mounts).toEqual([
    old,
    { Type: 'bind', Source: '/here/b', Target: '/b', ReadOnly: true },
  ]);
});
