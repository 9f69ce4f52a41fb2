import { expect, it } from 'vitest';
import { nearestProjectFile } from './nearest-file';
import { projectOfFolder } from './project';
import { memoryDisk } from './testing/memory-disk';
import { projectFileText } from './text';

const stackFile = (image: string) => `services: {${image}: {image: ${image}, deploy: {replicas: 1}}}`;

/** Runs `init` in a repository with these scripts, and reads its file again. */
async function init(scripts: Readonly<Record<string, string>>) {
  const files = { '.git/HEAD': '', 'shop.yml': stackFile('nginx'), 'mail.yml': stackFile('redis'), ...scripts };
  const text = projectFileText(await projectOfFolder('/repo', memoryDisk(files)), '/repo');
  const disk = memoryDisk({ ...files, 'swarmscope.yml': text });

  const { url, ...settings } = (await nearestProjectFile('/repo', disk))?.file.swarms.get('main') ?? {};
  return { settings: { ...settings, ...(url?.length && { url }) }, project: await projectOfFolder('/repo', disk) };
}

const shop = 'stack deploy -c shop.yml shop';
const mail = 'stack deploy -c mail.yml mail';
const prod = { context: 'prod' };

it.each<[string, object]>([
  [`docker ${shop}`, {}],
  [`docker --context prod ${shop}`, prod],
  [`docker -c prod ${shop}`, prod],
  [`DOCKER_CONTEXT=prod docker ${shop}`, prod],
  [`export DOCKER_CONTEXT=prod\ndocker ${shop}`, prod],
  [`docker context use prod\ndocker ${shop}`, prod],
  [`docker ${shop}\ndocker context use prod`, {}],
  [`docker context use prod\ndocker -H ssh://other ${shop}`, {}],
  [`docker --context "$1" ${shop}`, {}],
  [`docker --context default ${shop}`, {}],
  [`docker --context prod ${shop}\ndocker --context qa ${mail}`, {}],
  [`docker ${shop} --prune\ndocker ${mail} --prune`, { prune: true }],
  [`docker ${shop} --prune\ndocker ${mail}`, {}],
  [`docker ${shop} --with-registry-auth\ndocker ${mail}`, { 'with-registry-auth': true }],
  [`docker ${shop} --with-registry-auth=false`, {}],
  [`docker ${shop} --resolve-image=changed`, { 'resolve-image': 'changed' }],
  [`docker ${shop} --resolve-image never\ndocker ${mail}`, {}],
  [`docker ${shop} --resolve-image "$WHEN"`, {}],
  [
    'swarmscope deploy --context prod --failure-action rollback --url https://a.test/ --url "https://$B/" -c shop.yml shop',
    { ...prod, 'failure-action': 'rollback', url: ['https://a.test/'] },
  ],
])('init writes what the script %j shows', async (script, expected) => {
  expect((await init({ 'deploy.sh': script })).settings).toEqual(expected);
});

it('init takes no option from a manual, and no context on which two scripts disagree', async () => {
  const command = (context: string) => `docker --context ${context} ${shop} --with-registry-auth`;

  expect((await init({ 'README.md': `Run \`${command('prod')}\`.` })).settings).toEqual({});
  expect((await init({ 'a.sh': command('east'), 'b.sh': command('west') })).settings).toEqual({
    'with-registry-auth': true,
  });
});

it.each([
  [`docker --context prod ${shop}`, false],
  ['swarmscope deploy --context prod -c shop.yml shop', true],
])('the written settings don’t change who deploys: %s', async (script, isOwnDeployment) => {
  const { settings, project } = await init({ 'deploy.sh': script });

  expect(settings).toEqual(prod);
  expect(project.stacks.find(({ name }) => name === 'shop')?.evidence).toMatchObject({ isOwnDeployment });
});
