import { expect, it } from 'vitest';
import { english } from '../../../formats/message';
import { checkStacks } from '../../../rules/check/check';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack';
import { judge } from '../../../trials/judge/judge';
import { tryPreview } from '../../preview/model/try-preview';
import { listUnderlined } from './underlined';

const file = '/p/shop.yml';
const shop = `services:
  gate:
    image: traefik:v3.6
    command: [--providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    deploy: {placement: {constraints: [node.role==manager]}}
  web:
    image: nginx:1.27
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(\`shop.test\`)
        - traefik.http.services.web.loadbalancer.server.port=80
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/key
    secrets: [key]
secrets: {key: {external: true}}
`;

/** Returns the line and the first fix of each red underline, once the trial has ended. */
async function listErrors(text: string): Promise<string[]> {
  const stack = loadStack({ files: [{ name: file, text }], folder: '/p', env: {} });
  const { problems } = await tryPreview({
    own: 'shop',
    sources: [{ stack: 'shop', files: [file], env: {} }],
    read: async () => new TextEncoder().encode(text),
    host: nodeTimers,
  });

  const { ofRules, ofTrial } = listUnderlined(judge(checkStacks([{ stack, name: 'shop' }])), problems);
  const all = [
    ...ofRules.map(({ outcome, problem }) => ({ outcome, place: problem.places[0], fixes: problem.fixes })),
    ...ofTrial,
  ];
  return all
    .filter(({ outcome }) => outcome === 'stops')
    .map(({ place, fixes: [fix] }) => `${place.line} ${fix ? english(fix.title) : 'no fix'}`);
}

it.each([
  ['PASSWORD', 'PASWORD', ['18 Change to "POSTGRES_PASSWORD_FILE"']],
  ['enable=', 'enabled=', ['12 Change to "enable"']],
])('%s written as %s has one entry on its line, with its fix', async (right, wrong, errors) => {
  expect(await listErrors(shop.replace(right, wrong))).toEqual(errors);
});

it('another misspelt label doesn’t stand for the missing one', async () => {
  const text = shop.replace('traefik.enable=true', 'traefik.http.routers.web.entrypoint=web');
  expect(await listErrors(text)).toEqual(['13 Add the label traefik.enable=true to web']);
});
