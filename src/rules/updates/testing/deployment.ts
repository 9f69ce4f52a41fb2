// Stack files and recorded releases for the tables about a deployment.
import { stringify } from 'yaml';
import type { Config, ServiceSpec } from '../../../api';
import { loadStack } from '../../../stack/compose/load';
import { wantedSpec } from '../../../stack/convert/wanted-spec';
import type { ReleaseRecord } from '../../../stack/releases/record';
import { encodeRecord } from '../../../stack/releases/record';

/** The services of a stack file, by their keys. */
// biome-ignore lint/suspicious/noExplicitAny: a row may change any part of a service
export type FileServices = Record<string, any>;

export const loadServices = (services: FileServices, more = {}) =>
  loadStack({ files: [{ name: 'stack.yml', text: stringify({ services, ...more }) }], folder: '/repo', env: {} });

/** Returns the specs that a deployment of these services sends. */
export function convertServices(stack: string, services: FileServices, more = {}): ServiceSpec[] {
  const { config } = loadServices(services, more);
  return Object.keys(services).map((key) => wantedSpec(key, config, stack));
}

/** Returns the configs that record these releases of the stack `shop`, the oldest first. */
export function recordReleases(releases: readonly Partial<ReleaseRecord>[]): Config[] {
  const empty = { services: [], defaulted: [], earlierBuilds: {}, sendsLogins: false, created: [], secrets: {} };

  return releases.map((release, index) => {
    const Spec = encodeRecord({
      ...empty,
      stack: 'shop',
      number: index + 1,
      time: '',
      written: 'wholly',
      verdict: 'good',
      ...release,
    });
    return { ID: Spec.Name, Version: { Index: 1 }, CreatedAt: '', UpdatedAt: '', Spec };
  });
}
