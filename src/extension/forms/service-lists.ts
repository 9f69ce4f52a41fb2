import type { Mount, ServiceSpec } from '../../api';
import { withContainer } from '../../api/spec-edits';
import { parseMount } from '../../terminal/docker/flags/mount';
import { parseReference } from '../../terminal/docker/flags/references';
import type { DataListing } from '../../views/model/data-listing';
import { serviceContainerSpec } from '../../views/model/forms/service-settings';
import { parsePairs } from '../../views/model/forms/units';
import { t } from '../../views/model/l10n';
import { toKeyValueStrings } from './docker-command';
import type { List } from './list-question';
import { checkedPairs } from './list-question';
import { mountText, referenceText } from './service-command';

/** Parses only the changed list entries, because an unchanged one may have fields that no flag can express. */
const parseChanged = <T>(
  entries: readonly string[],
  before: readonly T[] | undefined,
  text: (value: T) => string,
  read: (entry: string) => T,
): T[] => entries.map((entry) => before?.find((value) => text(value) === entry) ?? read(entry));

/** Parses the value of `--mount`, or `SOURCE:TARGET[:ro]`. */
function readMount(text: string, folder: string): Mount {
  const [, source, target, access] = /^([^=,:]+):(\/[^=,:]*)(?::(r[ow]))?$/.exec(text) ?? [];
  if (source === undefined) return parseMount(text, folder);
  const type = /^[./]/.test(source) ? 'bind' : 'volume';
  return parseMount(`type=${type},source=${source},target=${target}${access === 'ro' ? ',readonly' : ''}`, folder);
}

/**
 * Returns the list settings of the service form, under the keys that programs use. Relative paths start at `folder`.
 */
export function serviceLists(data: DataListing, folder: string) {
  const reference = (kind: 'secret' | 'config', entry: string) => {
    const { name, file } = parseReference(kind, entry);
    const id = data.named(kind).find((object) => object.name === name)?.id;
    if (id === undefined) throw new Error(data.failures[kind] ?? `${kind} not found: ${name}`);
    return { id, name, file };
  };
  const choices = (kind: 'secret' | 'config') => async () => {
    await data.read();
    return data.named(kind).map(({ name }) => name);
  };
  return {
    env: {
      flag: 'env',
      title: t('Environment'),
      prompt: t('Enter one environment variable, such as DB=go-demo-db'),
      read: (spec) => serviceContainerSpec(spec).Env ?? [],
      write: (entries, spec) => withContainer(spec, { Env: checkedPairs(entries) }),
    },
    secrets: {
      flag: 'secret',
      title: t('Secrets'),
      prompt: t(
        'Enter the name of a secret or config, or use the long syntax, such as {0}',
        'source=db_key,target=key,mode=0400',
      ),
      choices: choices('secret'),
      read: (spec) => (serviceContainerSpec(spec).Secrets ?? []).map(referenceText),
      write: (entries, spec) =>
        withContainer(spec, {
          Secrets: parseChanged(entries, serviceContainerSpec(spec).Secrets, referenceText, (entry) => {
            const { id, name, file } = reference('secret', entry);
            return { File: file, SecretID: id, SecretName: name };
          }),
        }),
    },
    configs: {
      flag: 'config',
      title: t('Configs'),
      prompt: t(
        'Enter the name of a secret or config, or use the long syntax, such as {0}',
        'source=site,target=/etc/nginx/nginx.conf',
      ),
      choices: choices('config'),
      read: (spec) => (serviceContainerSpec(spec).Configs ?? []).map(referenceText),
      write: (entries, spec) =>
        withContainer(spec, {
          Configs: parseChanged(entries, serviceContainerSpec(spec).Configs, referenceText, (entry) => {
            const { id, name, file } = reference('config', entry);
            return { File: file, ConfigID: id, ConfigName: name };
          }),
        }),
    },
    mounts: {
      flag: 'mount',
      title: t('Mounts'),
      prompt: t('Enter one mount, such as data:/var/lib/data, /srv/site:/site:ro or type=tmpfs,target=/tmp'),
      read: (spec) => (serviceContainerSpec(spec).Mounts ?? []).map(mountText),
      write(entries, spec) {
        const Mounts = parseChanged(entries, serviceContainerSpec(spec).Mounts, mountText, (entry) =>
          readMount(entry, folder),
        );
        if (new Set(Mounts.map(({ Target }) => Target)).size < Mounts.length) throw new Error('duplicate mount target');
        return withContainer(spec, { Mounts });
      },
    },
    labels: {
      flag: 'label',
      title: t('Labels'),
      prompt: t('Enter one label, such as {0}', 'team=web'),
      read: (spec) => toKeyValueStrings(spec.Labels),
      write: (entries, spec) => ({ ...spec, Labels: parsePairs(checkedPairs(entries)) }),
    },
  } satisfies Record<string, List<ServiceSpec>>;
}
