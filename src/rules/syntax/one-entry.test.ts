// One slip of the hand gets one entry, on its own line, with the edit that takes it back.
import { expect, it } from 'vitest';
import { findFileStep } from '../../problems/fix';
import { loadStack } from '../../stack/compose/load';
import { applyEdits } from '../../stack/fixes/text-edits';
import { checkStacks } from '../check/check';

const sound = `services:
  web:
    image: nginx:1.27
    command: ["nginx", "-g", "daemon off;"] # in front
    environment:
      API: "http://api:80"
      TITLE: 'a shop'
    networks: [proxy, back]
    deploy: {replicas: 2}
  api:
    image: nginx:1.27
    networks:
      - proxy
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      TZ: "UTC"
    secrets:
      - db_password
    volumes:
      - data:/var/lib/postgresql/data
    networks: [back]
    deploy: {placement: {constraints: [node.hostname == one]}}
networks:
  proxy:
  back:
volumes:
  data:
secrets:
  db_password:
    external: true
`;

function check(text: string) {
  const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/shop', env: {}, keepUnset: true });
  return checkStacks([{ stack, name: 'shop' }]).filter(({ level }) => level !== 'note');
}

it.each([
  ['off;"]', 'off;"'],
  ['off;"]', 'off;]'],
  ['"nginx",', '"nginx,'],
  ['api:80"', 'api:80'],
  ["shop'", 'shop'],
  ['proxy, back]', 'proxy, back'],
  ['replicas: 2}', 'replicas: 2'],
  ['"UTC"', '"UTC'],
  ['- proxy', '- proxi'],
  ['- db_password', '- db_pasword'],
])('%s, written as %s', (right, wrong) => {
  const text = sound.replace(right, wrong);
  const line = sound.slice(0, sound.indexOf(right)).split('\n').length;
  const problems = check(text);
  expect(problems.map(({ places }) => places[0].line)).toEqual([line]);

  const edits = problems.flatMap(({ fixes: [fix] }) => (fix && findFileStep(fix)?.edits) ?? []);
  expect(applyEdits(text, edits)).toBe(sound);
});

it('a problem that the correction of a name doesn’t end keeps its entry', () => {
  const listCodes = (text: string) => check(text).map(({ code }) => code);
  const apart = sound.replace('[proxy, back]', '[back]');

  expect(listCodes(apart.replace('- proxy', '- proxi'))).toEqual(['no-shared-network', 'undeclared']);
  expect(listCodes(sound.replace('- proxy', '- outside'))).toEqual(['no-shared-network', 'undeclared']);
});
