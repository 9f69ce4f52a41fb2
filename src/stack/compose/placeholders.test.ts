// biome-ignore-all lint/suspicious/noTemplateCurlyInString: workflows have expressions in this form
import { expect, it } from 'vitest';
import { loadStack } from './load';
import { findPlaceholder, findTemplates, isUnreadTemplate } from './rendering';

const textOf = (lines: string) => `services:\n  web:\n    image: nginx\n    ${lines}\n`;
const load = (lines: string, options: object = { keepUnset: true }) =>
  loadStack({ files: [{ name: 'stack.yml', text: textOf(lines) }], folder: '/', env: {}, ...options });

it.each([
  ['{{ app.user | default("a: b") }}', 'app_user'],
  ['{{u}}', 'u'],
  ['{{ .Values.user }}', 'Values_user'],
  ['${{ vars.USER }}', 'vars_USER'],
  ['<%= user %>', 'user'],
  ['__APP_USER__', 'APP_USER'],
  ['%%USER%%', 'USER'],
])('%s is the variable %s', (placeholder, name) => {
  const loaded = load(`user: ${placeholder}`, { fillsPlaceholders: true, env: { [name]: 'me' } });

  expect(loaded).toMatchObject({ problems: [], config: { services: { web: { user: 'me' } } } });
  expect(findPlaceholder(loaded, name)).toBe(placeholder);
  expect(isUnreadTemplate(loaded)).toBe(false);
});

it('a deployment leaves placeholders as they are', () => {
  expect(load('user: "{{ u }}"', {}).config.services.web?.user).toBe('{{ u }}');
  expect(load('user: "{{ u }}"', { keepUnset: true, fillsPlaceholders: false }).unset).toEqual([]);
});

it.each([
  'hostname: "{{.Node.Hostname}}"',
  'hostname: {{.Node.Hostname}}',
  'hostname: "{{Node.Hostname}}"',
  'hostname: "{{if .Task.Slot}}a{{else}}b{{end}}"',
  'command: "greet {{ name }}"',
  'labels: {title: "{{ name }}"}',
  'environment: {MARK: __NONE__}',
  'user: a # {{ name }}',
  'user: [ # {{ name }}',
])('%s makes no template', (lines) => {
  expect(findTemplates(load(lines))).toEqual([]);
});

it('a placeholder in a key and its uses get the same name', () => {
  const { config } = load('networks: ["a-{{ Stage }}"]\nnetworks:\n  a-{{ Stage }}: {}');
  expect([config.networks, config.services.web?.networks ?? {}].flatMap(Object.keys)).toEqual(['a-stage', 'a-stage']);
});

it('a misspelt key is a problem although its value is unknown', () => {
  expect(load('deploy: {replicas: {{ n }} }').refusal).toBeUndefined();
  expect(load('ulimits: {nofile: {{ n }} }').refusal).toBeUndefined();
  expect(load('deploy: {replikas: {{ n }} }').refusal).toContain('replikas');
});

it('a problem in a template keeps its place', () => {
  const lines = 'user: {{ user }}\n    prots: []';
  const loaded = load(lines);

  expect(loaded.refusal).toContain('prots');
  expect(isUnreadTemplate(loaded)).toBe(false);
  expect(loaded.sources[0]?.document.locate(['services', 'web', 'prots']).key?.start).toBe(
    textOf(lines).indexOf('prots'),
  );
});

it.each([
  '{% if a %}\n    user: a\n    {% endif %}',
  'user: "{% if a %}a{% endif %}"',
  '{{- if .Debug }}\n    user: a\n    {{- end }}',
  '{{ more | indent(4) }}\n    user: a',
  'ports: {{ ports | to_json }}',
])('only its own tool can read %j', (lines) => {
  expect(isUnreadTemplate(load(lines))).toBe(true);
});

it.each([
  'command: ["greet {{ name }}"]',
  'labels: {title: "greet {{ name }}"}',
  'deploy: {labels: ["title=greet {{ name }}"]}',
])('in %s, a placeholder with a value is that value', (lines) => {
  expect(JSON.stringify(load(lines, { keepUnset: true, env: { name: 'Ada' } }).config)).toContain('greet Ada');
  expect(JSON.stringify(load(lines, { keepUnset: true, env: { other: 'Ada' } }).config)).toContain('greet {{ name }}');
  expect(JSON.stringify(load(lines, { env: { name: 'Ada' } }).config)).toContain('greet {{ name }}');
});

it.each([
  ['labels: ["traefik.http.routers.a.rule=Host(`{{ zone }}`)"]', ['zone']],
  ['labels: {traefik.http.services.a.loadbalancer.server.port: "{{ port }}"}', ['port']],
  ['labels: ["traefik.http.middlewares.a.plugin.page.text={{ zone }}"]', []],
])('Traefik fills in no label of a route, so %s has the unset variables %j', (lines, names) => {
  expect(load(lines).unset.map(({ name }) => name)).toEqual(names);
});
