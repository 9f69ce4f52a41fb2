import type { NodeDescription } from '../../../api';
import type { StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import type { PayloadFunctions } from '../../swarm/spec-template';
import { expandTemplate } from '../../swarm/spec-template';

/** The task and node whose values a template can use (ORCH-121). */
export interface TemplateContext {
  readonly task: StoredTask;
  readonly nodeID: string;
  readonly description: NodeDescription;
}

/**
 * Expands `{{...}}` in the hostname, environment and mounts, or with `functions` in secrets and configs. Throws the
 * template engine's errors.
 */
export function expandTaskTemplate(
  text: string,
  { task, nodeID, description }: TemplateContext,
  functions?: PayloadFunctions,
): string {
  if (!text.includes('{{')) return text;
  const values = {
    service: { id: task.ServiceID ?? '', name: task.ServiceAnnotations.Name, labels: task.ServiceAnnotations.Labels },
    node: {
      id: nodeID,
      hostname: description.Hostname ?? '',
      architecture: description.Platform?.Architecture ?? '',
      os: description.Platform?.OS ?? '',
    },
    // A task of a global service uses its node's ID as its slot.
    task: { id: task.ID, name: taskName(task), slot: task.Slot ? String(task.Slot) : nodeID },
  };
  return expandTemplate(text, values, functions);
}
