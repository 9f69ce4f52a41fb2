// Expands the templates in mounted paths, so that a copy's machines get the folders that tasks really ask for.
import type { Labels, Node } from '../../../api';
import type { TemplateValues } from '../../../simulation/swarm/spec-template';
import { expandTemplate } from '../../../simulation/swarm/spec-template';
import type { LoadedStack } from '../../../stack/compose/load';
import type { ComposeMount, ComposeService } from '../../../stack/compose/types';
import { scopedName, withStackLabel } from '../../../stack/convert/namespace';

/** Values that leave a template in place, for a later step. No folder can be prepared for a task's ID or name. */
const unexpanded: TemplateValues = {
  service: { id: '{{.Service.ID}}', name: '{{.Service.Name}}', labels: {} },
  node: {
    id: '{{.Node.ID}}',
    hostname: '{{.Node.Hostname}}',
    architecture: '{{.Node.Platform.Architecture}}',
    os: 'linux',
  },
  task: { id: '{{.Task.ID}}', name: '{{.Task.Name}}', slot: '{{.Task.Slot}}' },
};

function expand(path: string, values: Partial<TemplateValues>): string {
  try {
    return expandTemplate(path, { ...unexpanded, ...values });
  } catch {
    // Ignore the error here: the deployment reports the invalid template.
    return path;
  }
}

/** Expands a path for one slot of a service. A global service has no slots, and uses its node's ID. */
export const pathOfSlot = (path: string, name: string, labels: Labels | undefined, slot: number | undefined): string =>
  expand(path, {
    service: { ...unexpanded.service, name, labels },
    task: { ...unexpanded.task, slot: slot ? String(slot) : unexpanded.node.id },
  });

export function pathOnNode(path: string, { ID, Description }: Node, hostname: string): string {
  const architecture = Description?.Platform?.Architecture || 'x86_64';
  return expand(path, { node: { id: ID, hostname, architecture, os: 'linux' } });
}

/** Returns a path for a command, in which the user fills in the node. */
export const pathOnAnyNode = (path: string): string =>
  expand(path, { node: { id: 'NODE_ID', hostname: 'NODE', architecture: 'ARCHITECTURE', os: 'linux' } });

export const needsNodeID = (path: string): boolean => path.includes(unexpanded.node.id);

/** The most slots of a service for which folders are assumed. */
const maxSlots = 1_000;

/** Returns a stack in which each bind mount with a template is listed once for each slot. It isn't for deploying. */
export function withExpandedPaths({ stack, loaded }: { readonly stack: string; readonly loaded: LoadedStack }) {
  const expanded = (key: string, { deploy }: ComposeService, mount: ComposeMount): ComposeMount[] => {
    const { type, source } = mount;
    if (type !== 'bind' || !source?.includes('{{')) return [mount];

    const length = Math.min(deploy?.replicas ?? 1, maxSlots);
    const slots = deploy?.mode?.startsWith('global') ? [undefined] : Array.from({ length }, (_, index) => index + 1);
    const labels = withStackLabel(stack, deploy?.labels);
    return slots.map((slot) => ({ ...mount, source: pathOfSlot(source, scopedName(stack, key), labels, slot) }));
  };

  const services: Record<string, ComposeService> = { ...loaded.config.services };
  for (const [key, service] of Object.entries(services))
    services[key] = { ...service, volumes: service.volumes?.flatMap((mount) => expanded(key, service, mount)) };
  return { stack, loaded: { ...loaded, config: { ...loaded.config, services } } };
}
