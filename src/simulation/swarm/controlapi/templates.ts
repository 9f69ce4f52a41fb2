import type { ContainerSpec } from '../../../api';
import type { TemplateValues } from '../spec-template';
import { expandTemplate } from '../spec-template';
import { invalidArgumentStatus } from './names';

/** The dummy task with which SwarmKit tests a new spec's templates. Its service has no labels. */
const sample: TemplateValues = {
  service: { id: 'serviceid', name: 'servicename', labels: undefined },
  node: { id: 'nodeid', hostname: 'nodeHostname', architecture: 'architecture', os: 'os' },
  task: { id: '', name: 'servicename.1.', slot: '1' },
};

/** Throws if a template in a container's environment, mounts or hostname can't be expanded. */
export function validateTemplates(spec: ContainerSpec): void {
  for (const entry of spec.Env ?? []) {
    const equals = entry.indexOf('=');
    if (equals >= 0) check(entry.slice(equals + 1), `expanding env failed: expanding env ${JSON.stringify(entry)}`);
  }
  for (const { Source = '', Target = '' } of spec.Mounts ?? []) {
    check(Source, `expanding mounts failed: expanding mount source ${JSON.stringify(Source)}`);
    check(Target, `expanding mounts failed: expanding mount target ${JSON.stringify(Target)}`);
  }
  check(spec.Hostname ?? '', 'expanding hostname failed');
}

function check(text: string, what: string): void {
  try {
    expandTemplate(text, sample);
  } catch (error) {
    throw invalidArgumentStatus(`${what}: ${(error as Error).message}`);
  }
}
