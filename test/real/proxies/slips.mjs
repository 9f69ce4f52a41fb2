// Draws sound configurations with one slip: a changed letter in a name, or a version that is too old for a setting.
import { stringify } from 'yaml';
import { seededPick } from '../../../scripts/test/seeded-pick.mjs';
import { middlewareSettings, routeSettings, staticSettings, textProxies, traefikReleases } from './sound.mjs';
import { nested } from './traefik.mjs';

const kinds = ['traefik', 'nginx', 'traefik', 'haproxy', 'caddy'];
const ownName = /(?<![\w/])[a-z][a-zA-Z_-]{2,}/g;

/** Drops, doubles or replaces one letter of a name in a text. Returns the new text and the new name. */
function withSlip(pick, text) {
  const { 0: name, index } = pick(...text.matchAll(ownName));
  const { index: at } = pick(...name.matchAll(/[a-z]/g));
  const letter = pick('', name[at].repeat(2), name[at] === 'e' ? 'a' : 'e');
  const changed = name.slice(0, at) + letter + name.slice(at + 1);
  return { text: text.slice(0, index) + changed + text.slice(index + name.length), slip: `${name} → ${changed}` };
}

/** `edit` is `letter`, `version` or `none`. */
function drawText(pick, kind, edit) {
  const { image, path, newer, text: sound } = textProxies[kind];
  const later = edit === 'version' ? pick(...newer) : '';
  const { text, slip } = edit === 'letter' ? withSlip(pick, sound) : { text: sound, slip: later };
  return { kind, image, path, slip, text: text.replace('LATER', later) };
}

function drawTraefik(pick, edit) {
  const intended = edit === 'version' ? traefikReleases.at(-1) : pick(...traefikReleases);
  const release = edit === 'version' ? pick(...traefikReleases.slice(0, -1)) : intended;
  const fits = ([first]) => traefikReleases.indexOf(first) <= traefikReleases.indexOf(intended);
  const draw = (settings, count) => Array.from({ length: count }, () => pick(...settings.filter(fits)).slice(1));

  const options = draw(staticSettings, 3);
  const routes = [['routers.SHOP.middlewares', 'SHOP'], ...draw(routeSettings, 2), ...draw(middlewareSettings, 1)];
  let slip = edit === 'version' ? `written for ${intended}` : '';
  if (edit === 'letter') {
    const entry = pick(...options, ...routes);
    ({ text: entry[0], slip } = withSlip(pick, entry[0]));
  }

  const source = pick('flags', 'variables', 'file');
  const provider = pick('labels', 'file');
  return { kind: `traefik ${release}, ${source}, ${provider}`, release, source, provider, options, routes, slip };
}

export function drawSlip(seed, number, edit) {
  const pick = seededPick(`${seed} ${number}`);
  const kind = kinds[number % kinds.length];
  const chosen = edit ?? pick('letter', 'letter', 'letter', 'letter', 'version');
  return { number, ...(kind === 'traefik' ? drawTraefik(pick, chosen) : drawText(pick, kind, chosen)) };
}

/** Fills in the places that differ between the real program and the plan. */
export const filledText = ({ text }, { server, port }) =>
  text
    .replaceAll('SERVER', server)
    .replace(/(?<= |:)PORT/, port)
    .replace('server_name HOST', 'server_name shop.test')
    .replace('SITE', 'http://shop.test')
    .replace('OTHER', 'http://other.test');

const lowered = (key) => key.replace(/\b(?:WEB|LE|SHOP)\b/g, (name) => name.toLowerCase());

/**
 * Returns Traefik's flags, variables and files, and the labels of its server. No edit touches the settings in `place`,
 * which keep the real program on loopback.
 */
export function traefikSetup({ number, release, source, provider, options, routes }, place) {
  const swarm = release.startsWith('2.') ? 'providers.docker' : 'providers.swarm';
  const ofLabels = {
    [`${swarm}.constraints`]: `Label(\`proxy\`, \`${number}\`)`,
    ...(release.startsWith('2.') && { 'providers.docker.swarmMode': true }),
    ...(place.engine && { [`${swarm}.endpoint`]: place.engine }),
  };
  const named = (entries) =>
    entries.map(([key, value]) => [lowered(key), value === 'WEB' || value === 'SHOP' ? lowered(value) : value]);
  const settings = {
    ...Object.fromEntries(named(options)),
    'global.checkNewVersion': false,
    'global.sendAnonymousUsage': false,
    'certificatesResolvers.le.acme.caServer': 'https://127.0.0.1:1/directory',
    'providers.providersThrottleDuration': '100ms',
    'api.insecure': true,
    'entryPoints.web.address': place.web,
    'entryPoints.traefik.address': place.api,
    ...(provider === 'labels' ? ofLabels : { 'providers.file.filename': `${place.folder}/routes.yml` }),
  };

  const route = [['routers.shop.rule', 'Host(`shop.test`)'], ['routers.shop.service', 'shop'], ...named(routes)];
  const servers = ['services.shop.loadBalancer.servers', [{ url: `http://${place.server}` }]];
  const labels = [...route, ['services.shop.loadBalancer.server.port', 80]].map(([key, value]) => [
    `traefik.http.${key}`,
    String(value),
  ]);

  const pairs = Object.entries(settings);
  const variable = (key) => `TRAEFIK_${key.toUpperCase().replaceAll('.', '_')}`;
  return {
    flags: source === 'flags' ? pairs.map(([key, value]) => `--${key}=${value}`) : [],
    variables: Object.fromEntries(
      source === 'variables' ? pairs.map(([key, value]) => [variable(key), String(value)]) : [],
    ),
    files: {
      ...(source === 'file' && { [`${place.folder}/traefik.yml`]: stringify(nested(settings)) }),
      ...(provider === 'file' && {
        [`${place.folder}/routes.yml`]: stringify({ http: nested(Object.fromEntries([...route, servers])) }),
      }),
    },
    labels: provider === 'labels' ? { ...Object.fromEntries(labels), proxy: String(number) } : undefined,
  };
}
