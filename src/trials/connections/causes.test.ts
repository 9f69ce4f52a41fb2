import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import type { ProfileName } from '../../api';
import { english } from '../../formats/message';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { groupByCause } from './causes';
import type { Services } from './testing/stacks';
import { client, openSwarm, routedSite, traefik, whoami } from './testing/stacks';
import { compareAroundChange } from './try-all';

useShellLibrary();

async function problemsOf(services: Services, { before, profile }: { before?: Services; profile?: ProfileName } = {}) {
  const { trial, deploy } = await openSwarm(profile);
  if (before) await deploy(before);
  const compare = await compareAroundChange(trial);
  await deploy(services);

  const failing = (await compare()).connections.filter(({ result }) => result === 'fails');
  return groupByCause(failing).map(({ cause, fix, fault, connections }) => ({
    text: `${english(cause)} ${fix && english(fix)}`,
    culprit: fault?.service,
    affects: connections.map(({ service }) => service).sort(),
  }));
}

it('a Traefik that the engine refuses is one problem, and its fix is an upgrade', async () => {
  const stack = { proxy: traefik({ image: 'traefik:v3.4' }), blog: routedSite('blog'), wiki: routedSite('wiki') };

  expect(await problemsOf(stack, { profile: '29' })).toEqual([
    { text: expect.stringContaining('Upgrade s_proxy'), culprit: 's_proxy', affects: ['s_blog', 's_wiki'] },
  ]);
});

it('routes share a problem only if they miss the same definition', async () => {
  const problems = await problemsOf({
    proxy: traefik(),
    a: routedSite('a', { middlewares: 'login' }),
    b: routedSite('b', { middlewares: 'login' }),
    c: routedSite('c', { middlewares: 'zip' }),
    d: routedSite('twin'),
    e: routedSite('twin', { rule: 'Host(`e.test`)' }),
  });

  expect(problems.map(({ affects }) => String(affects)).sort()).toEqual(['s_a,s_b', 's_c', 's_d,s_e']);
  expect(problems.map(({ text }) => text).join()).toMatch(/router "twin", because .*: s_d, s_e\./);
});

it('the service that leaves a network is the cause of all connections that break', async () => {
  const app = client({ A_URL: 'http://a', B_URL: 'http://b' });
  const before = { app, job: client({ A_URL: 'http://a' }), a: whoami(), b: whoami() };
  const away = { networks: ['back'] };

  expect(await problemsOf({ ...before, app: { ...app, ...away } }, { before })).toMatchObject([
    { text: expect.stringContaining('s_app shares no network with these services: s_a, s_b.'), culprit: 's_app' },
  ]);
  expect(await problemsOf({ ...before, a: whoami(away) }, { before })).toMatchObject([
    { culprit: 's_a', affects: ['s_app', 's_job'] },
  ]);
});
