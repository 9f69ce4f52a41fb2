import { afterAll, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { ServiceSpec } from '../../api';
import { applyForm } from '../../views/model/forms/service-settings';
import { emptyService } from '../../views/model/forms/spec';
import { restartQuestion } from './restart-question';
import { predictEngineError } from './service-choices';
import { typedServices } from './typed-service';
import { checkTypedUpdate, completeTag, readTypedUpdate, typedUpdateCommand } from './typed-update';

const simulation = await openSimulation({ paused: true });
const { client } = simulation;
const place = { client, folder: '/', readFile: async () => new Uint8Array() };
afterAll(() => simulation.close());

await client.services.create(applyForm(emptyService('old'), { image: 'nginx', publish: '81:80' }));
await client.services.create(applyForm(emptyService('web'), { image: 'nginx:1.27', env: 'A=1' }));
await client.lab.step({ milliseconds: 1_000 });
const services = await client.services.list();
const { Spec: web } = await client.services.inspect('web');

const read = async (text: string) => (await readTypedUpdate(text, web, place, services)).spec;

/** The `docker` command also sends the default monitor period, and empty objects. */
const isDefault = (key: string, value: unknown) =>
  (key === 'Monitor' && value === 5e9) || JSON.stringify(value) === '{}';

/** Returns a spec as the engine stores it, without defaults. */
async function store(spec: ServiceSpec): Promise<ServiceSpec> {
  const { ID, Version } = await client.services.inspect('web');
  await client.services.update(ID, Version.Index, spec);
  const { Spec } = await client.services.inspect(ID);
  return JSON.parse(JSON.stringify(Spec, (key, value) => (isDefault(key, value) ? undefined : value)));
}

it.each([
  ['nginx:1.28', { image: 'nginx:1.28' }],
  ['httpd --update-delay 5s', { image: 'httpd', updateDelay: '5s' }],
  ['--update-parallelism 2 --image nginx:1.28', { image: 'nginx:1.28', updateParallelism: 2 }],
  ['docker service update --image nginx:1.28 --replicas 3 web', { image: 'nginx:1.28', replicas: 3 }],
  ['nginx:1.27 --env-add B=2 --limit-memory 64m', { env: 'A=1 B=2', limitMemory: '64m' }],
])('Update Image gives for %j the spec that the form gives', async (text, form) => {
  expect(checkTypedUpdate(text, 'web')).toBeUndefined();
  expect(await store(await read(text))).toEqual(await store(applyForm(web, form)));
});

it('Update Image shows its command with the flags', () => {
  expect(typedUpdateCommand('httpd --update-delay 5s', 'web').text).toBe(
    'docker service update --image httpd --update-delay 5s web',
  );
});

it.each([
  ['NGINX', 'not a valid repository'],
  ['--update-delay 5s', 'Type the image first'],
  ['nginx --update-dely 5s', 'unknown flag'],
  ['nginx --update-delay 5', 'missing unit'],
  ['nginx httpd', 'changes only web'],
  ['docker service update --image nginx old', 'changes only web'],
  ['nginx --rollback', 'can’t roll back'],
  ['nginx --publish-add 81:80', 'already in use'],
  ['nginx --limit-memory 1m', 'at least 4MiB'],
  ['nginx:$TAG', 'can’t evaluate'],
])('Update Image refuses %j', (text, message) => expect(read(text)).rejects.toThrow(message));

const refusalOfNew = async (flags: string) =>
  predictEngineError((await typedServices(`new nginx ${flags}`, place, services))[0]!, services);

it.each([
  ['--update-delay=-5s', { updateDelay: '-5s' }],
  ['--restart-delay=-1s', { restartDelay: '-1s' }],
  ['--limit-cpu 0.0001', { limitCpu: '0.0001' }],
  ['--update-monitor=-1s', { updateMonitor: '-1s' }],
])('a new service with %s gets the refusal of the form', async (flags, form) => {
  const refusal = await refusalOfNew(flags);
  expect(refusal).toBeDefined();
  expect(() => applyForm(emptyService(), form)).toThrow(refusal);
});

it.each([
  '-p 80 -p 53:53/udp -p 7000-7003:7000-7003 -p target=9,protocol=sctp -p mode=host,target=80,published=8080',
  `-e "A=it's \\"so\\"" -e B= -l "a=b c" --entrypoint "sh -c" --hostname {{.Node.ID}}`,
  '--mode global --update-max-failure-ratio 0.0000001 --limit-memory 5000001 --reserve-cpu 0.001',
  '--mode replicated-job --replicas 0 --no-healthcheck --constraint node.role!=manager --restart-delay 1500ms',
])('the checks of the form accept a new service with %s', async (flags) => {
  expect(await refusalOfNew(flags)).toBeUndefined();
});

it.each([
  [['yes'], 1],
  [['yes', 'no'], 0],
  [['yes', 'yes'], 1],
  [['no', 'yes', 'no', 'yes'], 1],
])('after the answers %j, "Restart all tasks" adds %i to ForceUpdate', (answers, added) => {
  const question = restartQuestion(web);
  if (question.kind !== 'pick') throw new Error('expected a list');

  const spec = answers.reduce((made, answer) => question.write([answer], made), web);
  expect(spec).toEqual({ ...web, TaskTemplate: { ...web.TaskTemplate, ForceUpdate: added } });
});

it.each([
  ['1.28', 'nginx:1.27', 'nginx:1.28'],
  [
    'v2-alpine --update-delay 5s',
    'registry.test:5000/app:v1@sha256:abc',
    'registry.test:5000/app:v2-alpine --update-delay 5s',
  ],
  [':stable', 'registry.test:5000/app', 'registry.test:5000/app:stable'],
  ['latest', 'nginx:1.27', 'nginx:latest'],
  ...['redis', '3proxy', '2048:latest', '10.0.0.5:5000/app', 'latest/app'].map((text) => [text, 'nginx', undefined]),
])('a tag alone gets the service’s image, and an image stays as it is: %s', (text = '', image = '', completed) => {
  expect(completeTag(text, image)?.text).toBe(completed);
});

it.each([
  ['web nginx --replica 3', 'You probably mean --replicas.'],
  ['web nginx -v data:/data', 'For a volume, use --mount'],
  ['cache redis --appendonly yes', 'Put -- before the arguments'],
])('an unknown flag gets advice that fits it: %s', async (text, advice) => {
  await expect(typedServices(text, place, services)).rejects.toThrow(advice);
});
