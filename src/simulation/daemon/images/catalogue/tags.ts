// The tags of particular images, and the differences that they imply.

import { namesDebian } from '../assumed-image';
import type { ImageDefinition } from '../definition';
import { isOlderVersion, versionIn } from '../releases';
import { oracleRelease } from '../system-files';
import { catalogueEntries } from './entries';

const commonTools = new Set(['bash', 'curl', 'git', 'gpg', 'perl', 'wget']);

/** Maps a tool to the images whose Alpine variants include it, because their scripts need it. */
const toolsKeptOnAlpine: Readonly<Record<string, RegExp>> = {
  bash: /^(?:ghost|maven|postgis\/postgis|postgres|rabbitmq|timescale\/timescaledb|wordpress)$/,
  curl: /^(?:nextcloud|php|wordpress)$/,
};

/** Adapts an image's base system and tools to its tag. All tags share the image's own programs. */
export function adaptedToTag(image: ImageDefinition, name: string, tag: string): ImageDefinition {
  if (image.base === 'scratch' && tagHasWord(tag, 'alpine')) return { ...image, base: 'alpine' };
  if ((image.base === 'alpine' || image.base === 'scratch') && namesDebian(tag)) return { ...image, base: 'debian' };
  if (image.base !== 'debian') return image;
  const isAlpine = tagHasWord(tag, 'alpine');
  if (!isAlpine && !tagHasWord(tag, 'slim')) return image;
  const tools = image.tools?.filter(
    (tool) => !commonTools.has(tool) || (!isAlpine && tool === 'bash') || toolsKeptOnAlpine[tool]?.test(name),
  );
  // Compilers and similar tools are most of a large image, and `alpine` and `slim` tags omit them.
  const size = Math.round(image.size * (image.size > 400_000_000 ? 0.14 : 0.3));
  return { ...image, size, base: isAlpine ? 'alpine' : 'debian', ...(tools && { tools }) };
}

const compilers = 'ar as c++ cc cpp g++ gcc ld make nm objcopy objdump pkg-config ranlib readelf strip';

const scmTools = 'free gpg hg openssl pgrep pkill ps python3 scp ssh ssh-add ssh-agent ssh-keygen ssh-keyscan svn top';

const buildpackTools = `${compilers} ${scmTools} autoconf automake autoreconf bzip2 convert file patch pg_config unzip xz`;

/** The build tools in the full images of languages. Most come from `buildpack-deps`. */
const buildTools = new Map([
  ['golang', `${compilers} ${scmTools}`],
  ['php', `${compilers} autoconf file openssl xz`],
  ...['node', 'python', 'ruby'].map((name) => [name, buildpackTools] as const),
]);

export function withBuildTools(image: ImageDefinition, tag: string): ImageDefinition {
  const more = image.base === 'debian' && !tagHasWord(tag, 'slim') && buildTools.get(image.name);
  return more ? { ...image, tools: [...new Set([...(image.tools ?? []), ...more.split(' ')])] } : image;
}

/** Returns true if an entry's list of programs was written for a tag. A tag without a version is the newest image. */
export function listsToolsOf({ toolsSince, tags = [], releases = [] }: ImageDefinition, tag: string): boolean {
  if (versionIn(tag) === undefined) return true;

  const described = toolsSince === undefined ? [...tags, ...releases] : [toolsSince];
  // An entry that names one release describes its whole major version.
  const majors = described.flatMap((version) => versionIn(version)?.split('.')[0] ?? []);
  return majors.some((major) => !isOlderVersion(tag, major));
}

/** Returns true if a tag contains a word, as `16-alpine3.21` contains `alpine`. */
export const tagHasWord = (tag: string, word: string) =>
  [...tag.split(/[-_]/), ...tag.split(/\.(?=[a-z])/)].some((part) => part.startsWith(word));

/**
 * Sets an image's PHP version from its tag, as in `wordpress:6.1-php7.4`. `described` supplies the default PHP version.
 */
export function withRuntime(image: ImageDefinition, described: ImageDefinition, tag: string): ImageDefinition {
  const isOfPhp = (pair: string) => pair.startsWith('PHP_VERSION=');
  const usual = described.env?.find(isOfPhp)?.split('=')[1];
  if (!usual || described.releases) return image;
  const series = /(?<![a-z])php(\d\.\d)/.exec(tag)?.[1];
  const version =
    (catalogueEntries.get('php') as Partial<ImageDefinition>).releases?.find((release) =>
      release.startsWith(`${series}.`),
    ) ?? usual;
  const env = image.env!.map((pair) => (isOfPhp(pair) ? `PHP_VERSION=${version}` : pair));
  const { headers, logs } = image.behaviour;
  const said = (text: string): string => text.replace(`PHP/${usual}`, `PHP/${version}`);
  const behaviour = {
    ...image.behaviour,
    ...(headers && { headers: Object.fromEntries(Object.entries(headers).map(([name, text]) => [name, said(text)])) }),
    ...(logs !== undefined && { logs: said(logs) }),
  };
  return { ...image, env, behaviour };
}

/** MySQL's images use Oracle Linux from 8.0.29 on. Images that are `like` MySQL keep their own systems. */
export function withOwnSystem(image: ImageDefinition, tag = 'latest'): ImageDefinition {
  if (image.name !== 'mysql' || image.base !== 'debian' || namesDebian(tag) || isOlderVersion(tag, '8.0.29'))
    return image;
  const isOlder = tag.includes('oraclelinux8') || isOlderVersion(tag, '8.0.37') || /^8\.[1-3]\b/.test(tag);
  const files = { ...oracleRelease(isOlder ? '8.9' : '9.5'), ...image.files };
  return { ...image, files, tools: [...(image.tools ?? []), 'microdnf'] };
}

/** Unversioned tags that are no longer updated, with their final versions. */
const lastVersions = new Map<string, string>([
  ['jboss/keycloak:latest', '16.1.1'],
  ['mongo:bionic', '4.4'],
  ['mongo:xenial', '4.0'],
  ['portainer/portainer:latest', '2.16.2'],
  ['traefik:alpine', '1.7-alpine'],
  ...[
    'reblochon camembert morbier raclette roquefort cancoillotte tetedemoine maroilles',
    'montdor cantal chevrotin picodon livarot brie rocamadour epoisses vacherin banon saintmarcelin mimolette',
  ].flatMap((names, major) =>
    names.split(' ').map((name, minor) => [`traefik:${name}`, `${major + 1}.${minor}`] as const),
  ),
]);

/**
 * Resolves a tag to the version that it stands for. Images of PostgreSQL extensions name the server's version, as in
 * `0.8.0-pg15`.
 */
export function resolveTag(repository: string, given: string, like: string | undefined): string {
  const server = like?.startsWith('postgres:') && /(?<![a-z])pg(\d+(?:\.\d+)?)/i.exec(given)?.[1];
  return server ? `${server}-${given}` : (lastVersions.get(`${repository}:${given}`) ?? given);
}

/** The non-numeric parts of official images' tags, such as `alpine`. All other tags name a version. */
export const tagWords = new Set(
  (
    'alpha alpine apache beta bionic bookworm builder bullseye buster centos cli cross current debian dev devel dind edge enterprise ' +
    'experimental fastcgi focal fpm git glibc innovation jammy jdk jessie jre latest linux lts main mainline management master musl nanoserver ' +
    'nightly noble oci onbuild oracle otel perl php production rc rolling rootless scratch sid slim stable stack standalone stretch testing tip ' +
    'trixie ubi ubuntu uclibc unprivileged unstable wheezy windowsservercore xenial'
  ).split(' '),
);

/** Official images whose releases have code names, so new tag words keep appearing. */
export const codenamedImages = new Set(['debian', 'node', 'traefik', 'ubuntu']);

/** Matches Elastic's images, which have only version tags. */
export const isElastic = /^(?:elasticsearch|kibana|logstash|docker\.elastic\.co\/.*)$/;

/**
 * Matches image versions that don't exist: a wrong major version of an image that has kept the same one for years
 * (`nginx:9.9`), or a version without its dots (`python:311`).
 */
export const invalidVersion =
  /^(?:(?:nginx|busybox):(?!1\.)|httpd:(?!2\.)|alpine:(?![23]\.))\d+\.\d|^(?:httpd|mariadb|mongo|mysql|nginx|node|php|postgres|python|redis):\d{3}/;
