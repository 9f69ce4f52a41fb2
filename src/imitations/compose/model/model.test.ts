// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose's own variables
import { describe, expect, it } from 'vitest';
import { parseDotEnv } from '../../../stack/compose/dotenv';
import { openProject, withEnvFiles } from '../../../stack/compose-files/model/open';
import type { Project } from '../../../stack/compose-files/model/project';
import { specification } from '../../../stack/compose-files/model/read';
import { withEnabled, withoutUnused, withSelected } from '../../../stack/compose-files/model/select';
import type { HostFiles } from '../../../terminal/host-process';
import { projectJson, projectYaml } from './print';

const usual = ['compose.yaml', 'docker-compose.yml'];
const overrides = ['compose.override.yaml'];

interface Opened {
  readonly project: Project;
  readonly warnings: readonly string[];
}

/** Loads the project of a folder that contains the given files. */
async function open(
  given: Readonly<Record<string, string>>,
  options: { files?: string[]; profiles?: string[]; name?: string; env?: Record<string, string> } = {},
): Promise<Opened> {
  const all = new Map(Object.entries(given).map(([name, text]) => [`/shop/${name}`, text]));
  const files = {
    async read(path: string) {
      const text = all.get(path);
      if (text === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
      return new TextEncoder().encode(text);
    },
    kind: async (path: string) => (all.has(path) ? ('file' as const) : undefined),
    list: async (path: string) => (path === '/shop' ? Object.keys(given) : []),
  } as unknown as HostFiles;
  const warnings: string[] = [];
  const warn = (text: string) => void warnings.push(text);
  const { env = {}, ...rest } = options;
  const around = {
    files,
    cwd: '/shop',
    env: { HOME: '/root', ...env },
    dialect: specification,
    usual,
    overrides,
    warn,
  };
  const project = await openProject(around, { files: [], envFiles: [], profiles: [], ...rest });
  return { project: await withEnvFiles(files, project), warnings };
}

const one = async (text: string, env?: Record<string, string>): Promise<Project> =>
  (await open({ 'compose.yaml': text }, env ? { env } : {})).project;
const refusal = (text: string, more: Readonly<Record<string, string>> = {}) =>
  open({ 'compose.yaml': text, ...more }).then(
    () => 'accepted',
    (error: Error) => error.message,
  );

describe('interpolation of variables in Compose files', () => {
  it('variables in numeric Compose fields become numbers, for any ulimit name', async () => {
    const { a } = (
      await one('services: {a: {image: x, ulimits: {nofile: "$N", nproc: {soft: "$N", hard: 9}}}}', { N: '5' })
    ).services;
    expect(a!.ulimits).toEqual({ nofile: 5, nproc: { soft: 5, hard: 9 } });
  });

  it('Compose also reads the .env next to the file that COMPOSE_FILE names', async () => {
    const { project } = await open({
      '.env': 'COMPOSE_FILE=sub/compose.yaml\nA=1',
      'sub/.env': 'A=2\nB=3',
      'sub/compose.yaml': 'services: {a: {image: "x$A$B"}}',
    });
    expect(project.services.a!.image).toBe('x13');
  });

  const image = async (text: string, env: Record<string, string> = {}) =>
    (await one(`services: {a: {image: "${text}"}}`, env)).services.a!.image;

  it.each([
    ['x$A', 'x1'],
    ['x${A}y', 'x1y'],
    ['${B:-b}${E:-e}${E-f}', 'be'],
    ['${B:-${C:-${A}}}z', '1z'],
    ['x${A:+a}${E:+b}${E+c}', 'xac'],
    ['x$$A', 'x$A'],
  ])('Compose interpolates the variables in %s', async (text, expected) => {
    expect(await image(text, { A: '1', E: '' })).toBe(expected);
  });

  it('Compose warns about unset variables, and refuses bad syntax and missing required ones', async () => {
    const { warnings } = await open({ 'compose.yaml': 'services: {a: {image: x$NO}}' });
    expect(warnings).toEqual(['The "NO" variable is not set. Defaulting to a blank string.']);
    expect(await refusal('services: {a: {image: "${A"}}')).toContain(
      'invalid interpolation format for services.a.image.',
    );
    expect(await refusal('services: {a: {image: "${A:?give it}"}}')).toBe(
      'error while interpolating services.a.image: required variable A is missing a value: give it',
    );
    expect(await refusal('services: {a: {image: x, scale: "$$A"}}')).toContain('failed to cast to expected type');
  });

  it('Compose reads variables from .env, but the environment overrides them', async () => {
    const files = { 'compose.yaml': 'services: {a: {image: "$A$B"}}', '.env': 'A=file\nB=file' };
    expect((await open(files, { env: { A: 'own' } })).project.services.a!.image).toBe('ownfile');
  });

  it('the .env parser handles quotes, comments and references, and reports invalid lines', () => {
    const text = `# no\nA=1 # why\nexport B='x $A'\nC="a\\n$A"\nD=$A-\${B}\nE\nF: yaml\nG="two\nlines"\nH=a#b`;
    expect(parseDotEnv(text, (name) => (name === 'E' ? 'outside' : undefined))).toEqual({
      A: '1',
      B: 'x $A',
      C: 'a\n1',
      D: '1-x $A',
      E: 'outside',
      F: 'yaml',
      G: 'two\nlines',
      H: 'a#b',
    });
    expect(() => parseDotEnv('A="x', () => undefined)).toThrow('line 1: the value of A has no closing quote');
    expect(() => parseDotEnv('\nA!=x', () => undefined)).toThrow('line 2: unexpected character in variable name');
  });
});

describe('merging several Compose files', () => {
  const base = `
services:
  web:
    image: a
    command: one
    environment: {A: "1", B: "1"}
    ports: ["80:80", "81:81"]
    volumes: ["data:/data", "./x:/x"]
    depends_on: [db]
  db: {image: db}
volumes: {data: , other: }
`;

  it("an override file adds to a service's lists and replaces entries with the same key", async () => {
    const over = `
services:
  web:
    command: two words
    environment: [B=2, C=3]
    ports: ["80:80", "82:82"]
    volumes: ["other:/data"]
    depends_on: {db: {condition: service_healthy}}
`;
    const { project } = await open({ 'compose.yaml': base, 'compose.override.yaml': over });
    const { web } = project.services;
    expect(web!.command).toEqual(['two', 'words']);
    expect(web!.environment).toEqual({ A: '1', B: '2', C: '3' });
    expect(web!.ports!.map(({ published }) => published)).toEqual(['80', '81', '82']);
    expect(web!.volumes!.map(({ source }) => source)).toEqual(['other', '/shop/x']);
    expect(web!.depends_on).toEqual({ db: { condition: 'service_healthy', required: true } });
  });

  it('!reset and !override discard the values of earlier Compose files', async () => {
    const over = 'services:\n  web:\n    environment: !reset null\n    ports: !override ["90:80"]\n';
    const { project } = await open({ 'compose.yaml': base, 'compose.override.yaml': over });
    expect(project.services.web!.environment).toBeUndefined();
    expect(project.services.web!.ports!.map(({ published }) => published)).toEqual(['90']);
  });

  it('extends and include resolve paths relative to the other Compose file', async () => {
    const { project } = await open({
      'compose.yaml':
        'include: [sub/more.yml]\nservices: {web: {extends: {file: sub/base.yml, service: base}, image: b}}',
      'sub/base.yml': 'services: {base: {image: a, volumes: ["./src:/src"], labels: [x=y]}}',
      'sub/more.yml': 'services: {db: {image: "db$V", env_file: v.env}}',
      'sub/.env': 'V=:1',
      'sub/v.env': 'X=1',
    });
    expect(project.services.web).toMatchObject({
      image: 'b',
      labels: { x: 'y' },
      volumes: [{ source: '/shop/sub/src' }],
    });
    expect(project.services.db).toMatchObject({ image: 'db:1', environment: { X: '1' } });
  });

  it('Compose refuses cycles in extends, include and depends_on', async () => {
    const circle = 'services: {a: {extends: b}, b: {extends: a}}';
    expect(await refusal(circle)).toMatch(/^Circular reference:\n {2}a in .*\n {2}extends b in .*\n {2}extends a in/);
    expect(await refusal('include: [compose.yaml]')).toContain('include cycle detected');
    const needs = 'services: {a: {image: x, depends_on: [b]}, b: {image: x, depends_on: [a]}}';
    expect(await refusal(needs)).toBe('dependency cycle detected: a -> b -> a');
  });
});

describe('Compose files are parsed as Compose 2.33 and 2.38 parse them', () => {
  it.each([
    ['a b&&c', ['a', 'b']],
    ['a 2>/dev/null', ['a']],
    ['a x2>b', ['a', 'x2']],
    ['a #b "c;d" e\\;f $$(x | y) `p; q` z;w', ['a', '#b', 'c;d', 'e;f', '$(x | y)', '`p; q`', 'z']],
    [String.raw`a "b\"c\n" 'd\e' "" f\ g`, ['a', 'b"cn', 'd\\e', '', 'f g']],
  ])('Compose splits a command and drops everything from the first shell operator: %s', async (line, words) => {
    expect((await one(`services: {a: {image: x, command: ${JSON.stringify(line)}}}`)).services.a?.command).toEqual(
      words,
    );
  });

  it("in a service's environment, ports and volumes, a later duplicate replaces an earlier one", async () => {
    const lists = 'environment: [A=1, A=1, A=2], ports: [80, 80, 80/tcp], volumes: ["./a:/b", "./c:/b"]';
    const { environment, ports, volumes } = (await one(`services: {a: {image: x, ${lists}}}`)).services.a!;
    expect([environment, ports?.length, volumes?.map(({ source }) => source)]).toEqual([{ A: '2' }, 1, ['/shop/c']]);
  });

  it('Compose warns when a dollar sign in .env refers to an unset variable', async () => {
    const { warnings } = await open({ 'compose.yaml': 'services: {}', '.env': 'PASSWORD=pa$word' });
    expect(warnings).toEqual([expect.stringContaining("line 1: the value of PASSWORD uses a variable that isn't set")]);
  });
});

describe('errors for invalid Compose projects', () => {
  it.each([
    [
      'services: {a: {image: x, foo: 1}}',
      'validating /shop/compose.yaml: services.a Additional property foo is not allowed',
    ],
    [
      'services: {a: {command: x}}',
      'service "a" has neither an image nor a build context specified: invalid compose project',
    ],
    ['services: {a: {image: x, networks: [n]}}', 'service "a" refers to undefined network n: invalid compose project'],
    [
      'services: {a: {image: x, volumes: ["vol:/b"]}}',
      'service "a" refers to undefined volume vol: invalid compose project',
    ],
    ['services: {a: {image: x, ports: ["b"]}}', 'invalid containerPort: b'],
    ['', 'empty compose file'],
    ['version: "3"', 'empty compose file'],
    ['services: [web]', 'services must be a mapping'],
    ['services:\n  web:\n  image: x', 'services.image must be a mapping'],
    ['services: {a: {volumes: [./a: /b]}}', 'service volume services.a.volumes.[0] is missing a mount target'],
    ['- a', 'top-level object must be a mapping'],
  ])('Compose refuses an invalid file with the real error message: %s', async (text, expected) => {
    expect(await refusal(text)).toBe(expected);
  });

  it('Compose refuses a missing env_file, unless it is optional', async () => {
    expect(await refusal('services: {a: {image: x, env_file: no.env}}')).toMatch(/^env file \/shop\/no.env not found/);
    expect(await refusal('services: {a: {image: x, env_file: [{path: no.env, required: false}]}}')).toBe('accepted');
  });
});

describe('selecting the services of a Compose project', () => {
  const text = `
services:
  web: {image: a, depends_on: [db], networks: [front]}
  db: {image: b, networks: [back]}
  tool: {image: c, profiles: [tools], depends_on: [db]}
networks: {front: , back: , unused: }
`;

  it('a Compose service with a profile is enabled if the profile is active or the service is named', async () => {
    const project = await one(text);
    expect(Object.keys(project.services)).toEqual(['db', 'web']);
    expect(Object.keys(withEnabled(project, ['tool']).services)).toContain('tool');
    const { project: active } = await open({ 'compose.yaml': text }, { profiles: ['tools'] });
    expect(Object.keys(active.services)).toContain('tool');
  });

  it('selecting a Compose service includes its dependencies, and unused networks are dropped', async () => {
    const project = await one(text);
    expect(Object.keys(withSelected(project, ['web']).services)).toEqual(['db', 'web']);
    expect(Object.keys(withSelected(project, ['web'], true).services)).toEqual(['web']);
    expect(Object.keys(withoutUnused(project).networks)).toEqual(['back', 'front']);
    expect(() => withSelected(project, ['no'])).toThrow(/^no such service: no$/);
    expect(() => withSelected(project, ['tool'])).toThrow(/^no such service: tool$/);
  });
});

it("a Compose project's name comes from the option, the environment, the file or the folder", async () => {
  const files = { 'compose.yaml': 'name: in-file\nservices: {a: {image: "$COMPOSE_PROJECT_NAME"}}' };
  expect((await open(files)).project.name).toBe('in-file');
  expect((await open(files, { env: { COMPOSE_PROJECT_NAME: 'env' } })).project.name).toBe('env');
  expect((await open(files, { name: 'option', env: { COMPOSE_PROJECT_NAME: 'env' } })).project.name).toBe('option');
  expect((await one('services: {a: {image: x}}')).name).toBe('shop');
  await expect(open(files, { name: 'No Good' })).rejects.toThrow('invalid project name "No Good"');
});

it('a project is printed in the same YAML and JSON as docker compose config prints', async () => {
  const project = await one(`
services:
  web:
    image: nginx
    command: ["a", "b c"]
    ports: ["127.0.0.1:8080:80/udp"]
    volumes: [/anonymous, "./src:/src:ro"]
    mem_limit: 512m
    stop_grace_period: 90s
    secrets: [key]
    extra_hosts: ["a:1.2.3.4"]
    x-own: 1
secrets: {key: {environment: KEY}}
`);
  expect(projectYaml(project)).toBe(`name: shop
services:
  web:
    command:
      - a
      - b c
    extra_hosts:
      - a=1.2.3.4
    image: nginx
    mem_limit: "536870912"
    networks:
      default: null
    ports:
      - mode: ingress
        host_ip: 127.0.0.1
        target: 80
        published: "8080"
        protocol: udp
    secrets:
      - source: key
        target: /run/secrets/key
    stop_grace_period: 1m30s
    volumes:
      - type: volume
        target: /anonymous
        volume: {}
      - type: bind
        source: /shop/src
        target: /src
        read_only: true
        bind:
          create_host_path: true
    x-own: 1
networks:
  default:
    name: shop_default
secrets:
  key:
    name: shop_key
    environment: KEY
`);
  const json = JSON.parse(projectJson(project));
  expect(json.networks.default).toEqual({ name: 'shop_default', ipam: {} });
  expect(json.services.web.entrypoint).toBeNull();
});
