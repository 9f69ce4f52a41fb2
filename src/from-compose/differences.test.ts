// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files have variables
// A mistake of any pass shows in the comparison with the original.
import { afterEach, expect, it, vi } from 'vitest';
import type { Path, YamlValue } from '../stack/yaml/values';
import { Draft } from './draft';
import { convert, stack } from './testing/project';

afterEach(() => vi.restoreAllMocks());

/** Changes a value in the last pass, which is the one that writes `x-variables`. */
function makeMistake(path: Path, value: YamlValue | undefined) {
  const { commit } = Draft.prototype;
  const spy = vi.spyOn(Draft.prototype, 'commit').mockImplementation(function (this: Draft, text) {
    if (this.yaml.get(['x-variables'])) {
      this.yaml.set(path, value);
      spy.mockRestore();
    }
    commit.call(this, text);
  });
}

const project = stack(
  {
    web: `container_name: shop, mem_limit: 1g, command: serve, environment: {KEY: Zx81kq7}, env_file: a.env,
      ports: ["80:80", "9000-9001:90"], volumes: ["rows:/rows", "./a.conf:/etc/a.conf"], labels: {team: a}, shm_size: 8m,
      healthcheck: {test: check}, build: {args: {A: b}}, ulimits: {nofile: 5}, extra_hosts: ["far:192.0.2.1"]`,
    db: '',
  },
  'volumes: {rows: {}}',
);
const files = { 'a.env': 'export MODE=live', 'a.conf': 'x' };
const web = (...path: Path): Path => ['services', 'web', ...path];

it('a sound conversion has no difference', async () => {
  expect(await convert(project, files)).toMatchObject({ obstacles: '', unchecked: '' });
});

it.each<[Path, YamlValue | undefined, string]>([
  [web('environment', 'KEY'), 'Other9x', 'web (environment.KEY)'],
  [web('environment', 'KEY'), '{{.Node.ID}}', 'web (environment.KEY)'],
  [web('env_file'), undefined, 'web (environment.MODE)'],
  [web('command'), undefined, 'web (command)'],
  [web('networks'), undefined, 'web (aliases.shop.default)'],
  [web('deploy', 'resources'), undefined, 'web (mem_limit)'],
  [web('deploy', 'restart_policy'), { condition: 'none' }, 'web (restart.condition)'],
  [web('ports', 0), '81:80', 'web (ports.80:80/tcp.mode, ports.81:80/tcp.mode)'],
  [web('volumes', 0), 'rows:/rows:ro', 'web (volumes./rows.read_only)'],
  [web('labels'), undefined, 'web (labels.team)'],
  [web('healthcheck', 'test'), 'other', 'web (healthcheck.test)'],
  [web('build', 'args'), undefined, 'web (build.args.A)'],
  [['volumes', 'rows', 'name'], 'other', 'rows (name)'],
  [['services', 'db'], undefined, 'db'],
  [['services', 'more'], { image: 'acme/app' }, 'more'],
])('a pass that sets %j to %j is an obstacle', async (path, value, subject) => {
  makeMistake(path, value);
  const { obstacles, summary } = await convert(project, files, { mayDiffer: true });

  expect(obstacles.split(': Docker reads this differently')[0]).toBe(subject);
  expect(summary).not.toMatch(/Zx81kq7|Other9x/);
});

it.each([
  [{ web: 'volumes: ["./a:/a/", "rows:/b//"]' }, 'volumes: {rows: {}}'],
  [{ a: 'dns: [1.1.1.1]', b: 'extends: a, dns: !override [2.2.2.2]' }, ''],
  [{ web: '' }, 'include: [db/c.yml]'],
])('finds no difference in %j %s', async (services, rest) => {
  const included = { 'db/c.yml': stack({ db: 'environment: [WHO]' }), 'db/.env': 'WHO=inner' };
  expect(await convert(stack(services, rest), included)).toMatchObject({ obstacles: '', unchecked: '' });
});

it('a required variable has a stand-in', async () => {
  makeMistake(web('user'), 'other-${WHO:?}');
  const { obstacles } = await convert(stack({ web: 'user: "${WHO:?}", env_file: a.env' }), files, { mayDiffer: true });
  expect(obstacles).toContain('web (user)');
});

it('a project that can’t be resolved is not checked', async () => {
  const { unchecked, summary } = await convert(stack({ web: 'key_of_tomorrow: 1' }));
  expect([unchecked, summary]).toEqual([
    expect.stringContaining('isn’t compared'),
    expect.stringContaining('Not checked:'),
  ]);
});

it('the user builds an image if Compose would refuse the result', async () => {
  makeMistake(web('build', 'only_for_docker'), 1);
  const { commands, summary } = await convert(project, files);

  expect(commands.join()).not.toContain('docker compose');
  expect(summary).toContain('Build the image of "web"');
});
