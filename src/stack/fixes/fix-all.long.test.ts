import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isCollection, parse, parseDocument, visit } from 'yaml';
import { english, say } from '../checks/file-problem';
import { wantedSpec } from '../convert/wanted-spec';
import { SourceDocument } from '../yaml/source';
import { fileFix } from './fix';
import { fixAll, isSafeFix } from './fix-all';
import { applyFirstFix, checkTexts, editsOf, loadTexts } from './testing/stacks';
import { applyEdits } from './text-edits';

async function fixText(before: string, accepts = isSafeFix, check = checkTexts): Promise<string> {
  const [fixed] = await fixAll(async (texts) => {
    const text = texts.get('0.yml') ?? before;
    return { found: check(text), editable: new Map([['0.yml', new SourceDocument(text)]]) };
  }, accepts);
  return fixed?.after ?? before;
}

const web = (body: string) => `services:\n  web: {image: a, ${body}}\n`;

it.each([
  ['mem_limit: 1g, cpus: 0.5, pids_limit: 9', 'deploy: {resources: {limits: {memory: 1g, cpus: "0.5", pids: 9}}}'],
  ['mem_reservation: $M, pids_limit: -1', 'deploy: {resources: {reservations: {memory: $M}, limits: {pids: 0}}}'],
  ['shm_size: 1kb', 'volumes: [{type: tmpfs, target: /dev/shm, tmpfs: {size: 1024}}]'],
  ['tmpfs: "/a:ro,noexec"', 'volumes: [{type: tmpfs, target: /a, read_only: true}]'],
  ['restart: unless-stopped', 'deploy: {restart_policy: {condition: any}}'],
  ['scale: 2, deploy: {replicas: 2}', 'deploy: {replicas: 2}'],
  ['depends_on: {db: {condition: service_started}}', 'depends_on: [db]'],
  ['container_name: site, command: ping site', 'command: ping site, networks: {default: {aliases: [site]}}'],
])('the safe fixes turn {%s} into {%s}', async (before, after) => {
  expect(parse(await fixText(web(before)))).toEqual(parse(web(after)));
});

it.each([
  'privileged: true',
  'restart: "no"',
  'container_name: site',
  'ports: ["127.0.0.1:80:80"]',
  'tmpfs: "/a:uid=1"',
  'shm_size: $SIZE',
  'shm_size: 1g, volumes: ["/dev/shm:/dev/shm"]',
  'scale: 2, deploy: {replicas: 3}',
  'depends_on: {db: {condition: service_healthy}}',
  'stop_grace_period: 5',
])('only an unsafe fix changes {%s}', async (body) => {
  expect(await fixText(web(body))).toBe(web(body));
  expect(await fixText(web(body), () => true)).not.toBe(web(body));
});

it('a fix that is only the second choice is never applied', async () => {
  expect(await fixText(web('profiles: [a]'), () => true)).toBe(web('profiles: [a]'));
});

it('a translation raises a version that is too old for it, and says so', () => {
  const { title, texts } = applyFirstFix('compose-only-key', `version: "3.8"\n${web('pids_limit: 9')}`);

  expect(title).toBe('Replace "pids_limit" with deploy.resources.limits.pids: 9. Raise the version to 3.9');
  expect(loadTexts(...texts).refusal).toBeUndefined();
});

it('a translation is unsafe if it would override an earlier file', () => {
  const policy = web('deploy: {restart_policy: {condition: none}}');

  expect(applyFirstFix('ignored-key', policy, web('restart: always')).isSafe).toBe(false);
  expect(applyFirstFix('ignored-key', web('restart: always'), policy).isSafe).toBe(true);
});

it('a fix that leaves its problem is applied once, and one that breaks the YAML never', async () => {
  const before = web('privileged: true');
  const adding = (text: string) => () =>
    checkTexts(before).map((found) => ({
      ...found,
      fixes: [fileFix(say('{0}', ''), '0.yml', [{ start: 0, end: 0, text }])],
    }));

  expect(await fixText(before, () => true, adding('#\n'))).toBe(`#\n${before}`);
  expect(await fixText(before, () => true, adding('['))).toBe(before);
});

const settings = fc.uniqueArray(
  fc.constantFrom(
    'mem_limit: 1g',
    'mem_limit: 2g',
    'cpus: 1',
    'restart: "no"',
    'restart: always',
    'shm_size: 1m',
    'privileged: true',
    'networks: [back]',
    'networks: *nets',
    'deploy: *usual',
    'deploy: {replicas: "2"}',
    'volumes: [/data]',
    'ports: ["127.0.0.1::80"]',
    'environment: [URL=http://delta]',
    'environment: [URL=http://deltta]',
    'environment: [URL=http://store]',
  ),
  { maxLength: 4, selector: (line) => line.split(':')[0] },
);

const stacks = fc
  .tuple(settings, settings, settings, settings, fc.boolean())
  .map(([base, alpha, beta, gamma, isBlock]) => {
    const document = parseDocument(`x-nets: &nets [front]
x-usual: &usual {replicas: 2}
x-base: &base {image: acme/app, ${base.join(', ')}}
services:
  alpha: &alpha {<<: *base, ${alpha.join(', ')}}
  beta: {<<: *alpha, ${beta.join(', ')}}
  gamma: {image: acme/app, ${gamma.join(', ')}}
  delta: {image: acme/app, container_name: store}
networks: {front: {}, back: {}}
`);
    visit(document, (_, node) => {
      if (isBlock && isCollection(node)) node.flow = false;
    });
    return String(document);
  });

it('Docker accepts a fixed file, and fixing it again changes nothing', async () => {
  const property = fc.property(
    stacks,
    fc.constantFrom(isSafeFix, () => true),
    async (text, accepts) => {
      const once = await fixText(text, accepts);
      expect(loadTexts(once).refusal, once).toBeUndefined();
      expect(await fixText(once, accepts)).toBe(once);
    },
  );
  await fc.assert(property, { numRuns: 40 });
});

it('no fix changes the spec of another service, unless its title names that', async () => {
  const specsOf = (text: string) => {
    const { config } = loadTexts(text);
    return new Map(Object.keys(config.services).map((name) => [name, wantedSpec(name, config, 'shop')]));
  };

  let compared = 0;
  const property = fc.property(stacks, (text) => {
    const before = specsOf(text);
    for (const { entry, fixes } of checkTexts(text)) {
      for (const fix of fixes) {
        const { title } = fix;
        const after = specsOf(applyEdits(text, editsOf(fix)));
        const others = [...before.keys()].filter((name) => name !== entry && !english(title).includes(name));
        for (const name of others) expect(after.get(name), english(title)).toEqual(before.get(name));
        compared += others.length;
      }
    }
  });
  await fc.assert(property, { numRuns: 40 });
  expect(compared).toBeGreaterThan(0);
});
