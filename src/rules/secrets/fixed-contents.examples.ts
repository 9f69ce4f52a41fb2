import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, withoutFix } from '../data/testing/files';
import { table } from '../testing/table';
import { fixedContents } from './fixed-contents';
import { withVersion } from './testing/versions';

export const examples: readonly Example[] = [
  {
    bad: `${service('configs: [c]')}configs: {c: {file: ./c, name: c1}}`,
    marks: 'c',
    fine: `${service('configs: [c]')}configs: {c: {file: ./c, name: c2}}`,
    cluster: 'configs: [c1]',
  },
  {
    // The config contains "x", and the snapshot has only its fingerprint.
    files: { '/stack/x': 'eA==', '/stack/y': 'eQ==' },
    bad: `${service('configs: [c]')}configs: {c: {file: ./y, name: c1}}`,
    marks: 'c',
    fine: `${service('configs: [c]')}configs: {c: {file: ./x, name: c1}}`,
    cluster: JSON.stringify({
      snapshot: 1,
      configs: [{ ID: 'c', Version: { Index: 1 }, Spec: { Name: 'c1' } }],
      fingerprints: { c1: 'sha256:2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881' },
    }),
  },
];

const site = (more: object) => ({ stack: { configs: { site: more } } });
const stack = { services: { web: { image: 'nginx' } }, configs: { site: { file: 'site.conf' } } };
const edited = { name: 'shop', stack, files: { 'site.conf': 'new' } };
const asSecret = { configs: undefined, secrets: stack.configs };

const stored = (Name: string, text?: string) => ({
  ID: Name,
  Version: { Index: 1 },
  Spec: { Name, Data: text && btoa(text) },
});
const having = (...configs: object[]) => ({ cluster: { configs } });
const named = (name: string, written = name) => ({ ...site({ name: written }), ...having(stored(name, 'old')) });

/** A snapshot of a swarm whose config contains "x". */
const snapshot = {
  snapshot: 1,
  configs: [stored('shop_site')],
  fingerprints: { shop_site: 'sha256:2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881' },
};

export const tables = [
  table(
    inProject(fixedContents),
    [
      'the swarm has a config with other contents than its file',
      { ...edited, ...having(stored('shop_site', 'old')) },
      /^failure: "shop_site" already exists.*name: shop_site-v2/s,
    ],
    ['the contents are the same', { files: { 'site.conf': 'old' } }],
    ['the swarm lacks the config', having(stored('blog_site', 'old'))],
    ['the swarm’s configs are unknown', { cluster: { configs: undefined, secrets: [] } }],
    ['the stack’s name is unknown, and a config ends in the key', { name: undefined }, 'failure'],
    ['swarmscope deploy creates the next version', { isOwnDeployment: true }],
    ['the config is external', site({ external: true, name: 'shop_site' })],
    ['the name has an unset variable', site({ name: 'site-$VERSION' })],
    ['the file can’t be read', { files: undefined }, 'note'],
    ['the swarm doesn’t show the contents', having(stored('shop_site')), 'note'],
    ['a snapshot has another fingerprint', { cluster: snapshot }, 'failure'],
    ['a snapshot has the file’s fingerprint', { cluster: snapshot, files: { 'site.conf': 'x' } }],
    ['it is a secret', { stack: asSecret, cluster: { ...snapshot, secrets: [stored('shop_site')] } }, 'note'],
    [
      'a driver provides the secret',
      { stack: { ...asSecret, secrets: { site: { driver: 'vault' } } }, cluster: { secrets: ['shop_site'] } },
    ],
    ['the name has a version', named('site_v7'), 'name: site_v8'],
    ['the next name is taken', having(stored('shop_site', 'old'), stored('shop_site-v2')), 'name: shop_site-v3'],
    ['the next name would be too long', named('s'.repeat(62)), withoutFix('failure')],
    ['a variable chooses the name', named('site-1', `site-\${VERSION:-1}`), withoutFix('failure')],
  ),
  table(
    inProject(fixedContents),
    [
      'a config’s file differs from the base',
      { ...edited, base: { stack, files: { 'site.conf': 'old' } } },
      'failure: The file of "site" changes',
    ],
    ['there is no base', { base: undefined }],
    ['the file is the same', { files: { 'site.conf': 'old' } }],
    ['the file can’t be read', { files: undefined }],
    ['the base lacks the file', { base: { files: undefined } }],
    ['the config gets a new name', site({ name: 'site-2' })],
    ['the config becomes external', site({ external: true, name: 'shop_site', file: '/repo/site.conf' })],
    ['a variable may stand for the version', { ...site({ name: 'site-$V' }), base: site({ name: 'site-$V' }) }],
    ['the swarm has the new contents', having(stored('shop_site', 'new'))],
    ['the swarm lacks the config', having(), 'failure'],
    [
      'the swarm has only another config of the stack',
      { stack: { configs: { logo: { external: true } } }, ...having(stored('logo')) },
      'failure',
    ],
  ),
  table(
    withVersion(fixedContents),
    ['an edited secret gets no version', { version: { replaces: 'shop_key' } }, /^failure: shop_key has changed/],
    ['it gets one', { version: { name: 'shop_key_v2' } }],
    ['the copy has refused it already', { refusal: 'only updates to Labels are allowed' }],
  ),
];
