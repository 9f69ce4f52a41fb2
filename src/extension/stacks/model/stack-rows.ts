import type { Service } from '../../../api';
import { shortName, stackLabel } from '../../../stack';
import type { ClusterModel } from '../../../views/model/cluster-model';
import { t } from '../../../views/model/l10n';
import { facts } from '../../../views/model/markdown';
import type { Row, RowIcon, RowSource } from '../../../views/model/rows';
import { byName, colors, describe } from '../../../views/model/rows';
import { reasonOf, ServiceRows, serviceRow } from '../../../views/model/service-rows';

const PREFIX = 'stack:';

/** The stack that a row of the tree stands for. */
export function stackOf(row: Row): string | undefined {
  return row.id.startsWith(PREFIX) ? row.id.slice(PREFIX.length) : undefined;
}

/** The stacks of the cluster, each with its services and their tasks. */
export class StackRows implements RowSource {
  readonly #services: ServiceRows;

  /** `fileOf` gives the name of the file that a stack came from, where it is known. */
  constructor(
    private readonly model: ClusterModel,
    private readonly fileOf: (stack: string) => string | undefined,
  ) {
    this.#services = new ServiceRows(model);
  }

  roots(): Row[] {
    return [...this.#stacks()]
      .sort(([a], [b]) => byName(a, b))
      .map(([name, services]): Row => {
        const file = this.fileOf(name);
        const sick = services
          .filter(({ ID }) => this.model.health.of(ID))
          .map((service) => `${shortName(name, service.Spec.Name)}: ${reasonOf(this.model, service)}`);
        return {
          id: `${PREFIX}${name}`,
          kind: 'group',
          label: name,
          description: describe(stateOf(services), ...sick, file),
          icon: sick.length > 0 ? { name: 'package', color: colors.bad } : iconOf(services),
          context: ` stack ${file === undefined ? '' : 'file '}`,
          folding: 'folded',
        };
      });
  }

  children(row: Row): Row[] {
    const stack = stackOf(row);
    if (stack === undefined) return this.#services.children(row);
    return (this.#stacks().get(stack) ?? [])
      .sort((a, b) => byName(a.Spec.Name, b.Spec.Name))
      .map((service) => ({ ...serviceRow(this.model, service), label: shortName(stack, service.Spec.Name) }));
  }

  tooltip(row: Row): string {
    const stack = stackOf(row);
    if (stack === undefined) return this.#services.tooltip(row);
    const services = this.#stacks().get(stack) ?? [];
    return facts(stack, [
      [t('Services'), services.map(({ Spec }) => shortName(stack, Spec.Name)).join(', ')],
      [t('Tasks'), stateOf(services)],
      [t('File'), this.fileOf(stack)],
    ]);
  }

  #stacks(): Map<string, Service[]> {
    const stacks = new Map<string, Service[]>();
    for (const service of this.model.objects.services.values()) {
      const stack = service.Spec.Labels?.[stackLabel];
      if (!stack) continue;
      const known = stacks.get(stack);
      if (known) known.push(service);
      else stacks.set(stack, [service]);
    }
    return stacks;
  }
}

function countOf(services: readonly Service[]): { readonly running: number; readonly desired: number } {
  const sum = (of: 'RunningTasks' | 'DesiredTasks') =>
    services.reduce((total, { ServiceStatus }) => total + (ServiceStatus?.[of] ?? 0), 0);
  return { running: sum('RunningTasks'), desired: sum('DesiredTasks') };
}

/** `5/6` tasks, as the column of services has it. */
export function stateOf(services: readonly Service[]): string {
  const { running, desired } = countOf(services);
  return `${running}/${desired}`;
}

function iconOf(services: readonly Service[]): RowIcon {
  const { running, desired } = countOf(services);
  return { name: 'package', color: running < desired ? colors.warn : desired === 0 ? colors.off : colors.good };
}
