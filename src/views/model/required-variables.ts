import type { ContainerSpec, Task } from '../../api';
import type { ImageDefinition, Requirement } from '../../simulation/daemon/images/facts';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { parsePairs } from './forms/units';
import { t } from './l10n';

/** An image's entrypoint checks its variables only before it starts the image's own server. */
function startsOwnServer({ Command, Args }: ContainerSpec, { command }: ImageDefinition): boolean {
  const [program] = Args ?? [];
  return !Command?.length && (program === undefined || program.startsWith('-') || program === command?.[0]);
}

/** Returns what a known image needs for its first start, whether the container has it or not. */
export function listRequirements(container: ContainerSpec): readonly Requirement[] {
  const { definition } = imageFacts(container.Image);
  return definition && startsOwnServer(container, definition) ? (definition.required ?? []) : [];
}

export function isRequirementMet({ any }: Requirement, { Env }: ContainerSpec): boolean {
  const variables = new Map(Object.entries(parsePairs(Env ?? [])));

  return any.some((wanted) => {
    const [name = '', value] = wanted.split('=');
    return value === undefined ? variables.get(name) || variables.get(`${name}_FILE`) : variables.get(name) === value;
  });
}

/** Returns the usual way to meet a requirement. `value` is absent if the user chooses it. */
export function usualVariable({ any: [first = ''] }: Requirement): { name: string; value: string | undefined } {
  const [name = '', value] = first.split('=');
  return { name, value };
}

/** Names the variable that a crashed task lacks, if the task has exited as its image does without it. */
export function missingVariableText(task: Task | undefined): string | undefined {
  const container = task?.Spec.ContainerSpec;
  const lacked = container && listRequirements(container).find((one) => !isRequirementMet(one, container));
  if (!lacked || lacked.exitCode !== task.Status.ContainerStatus?.ExitCode) return undefined;

  const { name } = usualVariable(lacked);
  return t(
    'The image needs the variable {0} for its first start. Add it with Update Service, under Environment.',
    name,
  );
}
