import { describe, expect, it } from 'vitest';
import { readCluster } from '../../stack/checks/cluster/read-cluster';
import { english } from '../../stack/checks/file-problem';
import { readDotEnv } from '../../stack/compose/dotenv';
import { loadStack } from '../../stack/compose/load';
import { lookupIn } from '../../stack/compose/template';
import { editsOf } from '../../stack/fixes/testing/stacks';
import { pageText } from '../page';
import { checkStacks } from './check';
import { groupProblems } from './grouping';
import type { Example } from './testing/example';

const env = { HOME: '/home/me', SET: 'value' };

function diagnose(
  text: string,
  cluster?: string,
  dotEnv?: string,
  files: Example['files'] = {},
  engine?: Example['engine'],
) {
  const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/stack', env, keepUnset: true });
  const beside = dotEnv === undefined ? {} : { dotEnv: readDotEnv(dotEnv, lookupIn(env)) };
  const contents = new Map(Object.entries(files));
  return checkStacks([{ stack, ...beside }], {
    contents,
    ...(engine && { engine }),
    ...(cluster === undefined ? {} : { cluster: readCluster(cluster) }),
  });
}

describe('the checks of a stack file', () => {
  it("check reports an error, and doesn't crash, if a service's name is commented out", () => {
    const text = 'services:\n#  web:\n    image: nginx\n    ports: ["80:80", {target: 1}]\n    networks: [[{a: 1}]]\n';
    expect(diagnose(text).some(({ level }) => level === 'failure')).toBe(true);
  });

  it("check parses .env as Compose does, and names a line that can't be parsed", () => {
    const told = (dotEnv: string) =>
      diagnose('services: {web: {image: nginx, user: "$A"}}', undefined, dotEnv).map(({ message }) => english(message));
    expect(told('B="two\nlines"\nexport A = $B')).toEqual([expect.stringContaining('doesn’t read .env')]);
    expect(told('B="two\nA=1"')).toEqual([expect.stringContaining('"A" has no default')]);
    expect(told('A=1\n\nB=${C')).toEqual([
      expect.stringContaining('next to this one: line 3: the value of B has an invalid template;'),
      expect.stringContaining('doesn’t read .env'),
    ]);
  });

  it('check reports a problem in a YAML anchor once, although several services use the anchor', () => {
    const text = 'x-all: &all {dns_opt: [x]}\nservices:\n  a: {<<: *all, image: x}\n  b: {<<: *all, image: x}\n';
    expect(diagnose(text).map(({ code }) => code)).toEqual(['unknown-key']);
  });

  it("check explains a wrongly indented line, and doesn't blame indentation for other syntax errors", () => {
    const told = (text: string) => diagnose(text).map(({ message }) => english(message));
    expect(told('services:\n  a:\n    image: x\n   ports: ["80:80"]\n')[0]).toMatch(/^This line isn’t indented enough/);
    expect(told('services:\n  a:\n    image: "x" y\n')[0]).not.toContain('indentation');
  });

  it('check names a folder with its drive letter', () => {
    const text = 'services: {db: {image: mysql, volumes: ["C:/data:/var/lib/mysql"]}}\n';
    const found = diagnose(text).filter(({ code }) => code === 'local-data');
    expect(found.map(({ message }) => english(message))).toEqual([expect.stringContaining('"C:/data"')]);
  });

  it('check names all node-local volumes and folders of a service in one message', () => {
    const text =
      'services: {db: {image: mysql, volumes: ["data:/var/lib/mysql", "./files:/files"]}}\nvolumes: {data: {}}\n';
    const found = diagnose(text).filter(({ code }) => code === 'local-data');
    expect(found.map(({ message }) => english(message))).toEqual([
      'Each node has its own copy of "data", "./files". A task of "db" that moves to another node finds different data there, or doesn’t start.',
    ]);
  });

  it.each([
    ['```yaml\nservices:\n  a: {image: x}\n```\n', 'Markdown fence'],
    ['services:\n\u00a0 a:\n\u00a0 \u00a0 image: x\n', 'no-break space'],
    ['services:\n  a:\n    image:\u00a0x\n', 'no-break space'],
    ['services:\n\ta:\n\t\timage: x\n', 'with a tab'],
    ['services:\n  a:\n    image: x\n  \tuser: me\n', 'with a tab'],
    ['services: {a: {image: x}}\nnetworks: {default: {ipam: {config: [{subnet: 172.18.4.0/24}]}}}', 'docker_gwbridge'],
    ['services: {a: {image: x, environment: {A: "Zx81$"}}}', ': (hidden)'],
    ['services: {a: {image: x, healthcheck: {test: [CMD, redis-cli -a Zx81 ping]}}}', '-a (hidden) ping'],
  ])('check reports exactly one message for the problem in %j', (text, words) => {
    expect(diagnose(text).map(({ message }) => english(message))).toEqual([expect.stringContaining(words)]);
  });

  it('groupProblems merges all unset variables into one message, and likewise each ignored key', () => {
    const one = (name: string) => `  ${name}: {image: x, user: $${name}, build: ., restart: always}\n`;
    const found = diagnose(`services:\n${one('a')}${one('b')}`);
    expect(found).toHaveLength(6);
    expect(
      groupProblems(found).map(({ message, fixes }) => [english(message), fixes[0] && editsOf(fixes[0]).length]),
    ).toEqual([
      [expect.stringMatching(/empty: a, b\.$/), undefined],
      [expect.stringMatching(/"build".*1 more: b\.$/), undefined],
      [expect.stringMatching(/"restart".*1 more: b\.$/), 2],
    ]);
  });

  it('groupProblems returns one message for each cause, which lists the other affected services', () => {
    const told = (text: string, files = {}) =>
      groupProblems(diagnose(text, undefined, undefined, files)).map(({ message }) => english(message));
    const each = (body: (name: string) => string) =>
      `services:\n${['a', 'b', 'c'].map((name) => `  ${name}: {image: x, ${body(name)}}\n`).join('')}`;
    const gone = { '/stack/a.env': null, '/stack/b.env': null, '/stack/c.env': null };
    expect(
      told(
        each((name) => `env_file: ${name}.env`),
        gone,
      ),
    ).toEqual(['3 files don’t exist here. Create them before you deploy the stack: a.env, b.env, c.env.']);
    expect(
      told(
        each(() => 'env_file: a.env'),
        gone,
      ),
    ).toEqual([expect.stringMatching(/"a.env".* 2 more: b, c\.$/)]);
    expect(told(each((name) => `networks: [net-${name}]`))).toEqual([
      expect.stringMatching(/"net-a"\. The same applies to 2 more: b \(net-b\), c \(net-c\)\.$/),
    ]);
    expect(told(each((name) => `environment: {${name}: true}`))).toHaveLength(1);
    expect(told(each((name) => (name === 'b' ? 'colour: 1' : 'flavour: 1')))).toEqual([
      expect.stringMatching(/"flavour".* 1 more: c\.$/),
      expect.stringMatching(/"colour" here\.$/),
    ]);
  });

  it('groupProblems combines the quick fixes of a merged message, unless their edits collide', () => {
    const fixes = (text: string) =>
      groupProblems(diagnose(text))[0]!.fixes.map((fix) => [english(fix.title), editsOf(fix).length]);
    const two = (body: string) => `services:\n  a: {image: x, ${body}}\n  b: {image: x, ${body}}\n`;
    expect(fixes(two('pull_policy: always'))).toEqual([
      ['Remove "pull_policy" in 2 places', 2],
      ['Remove "pull_policy"', 1],
    ]);
    expect(fixes(two('networks: [back]'))).toEqual([['Declare "back"', 1]]);
    const variables = 'environment: {A_FILE: /run/secrets/a, B_FILE: /run/secrets/b}';
    const secrets = 'secrets: {a: {external: true}, b: {external: true}}';
    expect(fixes(`services: {web: {image: x, ${variables}}}\n${secrets}`)).toEqual([['Add the secret', 1]]);
  });

  it.each([
    [
      'extends',
      'services: {a: {extends: {file: b.yml, service: b}}, c: {image: x, networks: [n], environment: {A_HOST: a}}}\nnetworks: {n: {}}',
    ],
    ['include', 'include: [b.yml]\nservices: {a: {image: x, networks: [n], environment: {DB_HOST: db}}}'],
    ['profiles', 'services: {a: {image: x, profiles: [debug]}}'],
  ])('check reports "%s" once, and recommends `convert` over removing the key', (key, text) => {
    const found = diagnose(text);
    expect(found.map(({ message }) => english(message))).toEqual([
      expect.stringMatching(`"${key}".*: swarmscope convert stack.yml$`),
    ]);
    expect(found[0]!.fixes).toMatchObject([{ isSecondChoice: true }]);
    expect(pageText(found[0]!.code)).toContain('swarmscope convert');
  });

  it('check reports a missing image only for a service without "extends", and each refused key once', () => {
    const text = 'services: {a: {extends: c}, b: {user: me}, c: {image: x, mem_limit: 5m}}';
    expect(diagnose(text).map(({ code, entry }) => `${entry} ${code}`)).toEqual([
      'a refused-key',
      'b no-image',
      'c refused-key',
    ]);
  });

  it('check warns of "wget localhost" in a health check only if the server probably lacks IPv6', () => {
    const severities = (more: string, engine?: Example['engine']) => {
      const text = `services: {a: {image: "nginx:alpine", healthcheck: {test: wget localhost}, ${more}}}\nconfigs: {c: {file: c}}`;
      return diagnose(text, undefined, undefined, {}, engine).map(({ level }) => level);
    };
    const site = 'configs: [{source: c, target: /etc/nginx/nginx.conf}]';
    expect([severities(site), severities(''), severities(site, '20.10')]).toEqual([['warning'], [], []]);
    expect([severities('read_only: true'), severities('user: nginx')]).toEqual([['note'], ['note']]);
  });

  it('a swarmscope-ignore comment silences a problem, unless Docker would refuse the file', () => {
    const text =
      'services: {a: {image: x, user: $A, restart: always, odd: 1}} # swarmscope-ignore ignored-key, unknown-key\r\n';
    expect(diagnose(text).map(({ code }) => code)).toEqual(['unset-variable', 'unknown-key']);
  });

  it('an unreachable host name is only a warning if the command may just write it to a file', () => {
    const level = (command: string) =>
      diagnose(
        `services: {a: {image: x, command: "sh -c '${command}'"}, db: {image: x, networks: [b]}}\nnetworks: {b: {}}`,
      )[0]?.level;
    expect([level('echo http://db > /a/conf'), level('curl http://db >/dev/null 2>&1')]).toEqual(['warning', 'harm']);
  });
});
