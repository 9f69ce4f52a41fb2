import type { Service } from '../../../api';
import { shortName, stackLabel } from '../../../stack/convert/namespace';
import type { ClusterModel } from '../cluster-model';
import { t } from '../l10n';
import { factsMarkdown } from '../markdown';
import type { Row, RowIcon, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import {
  byServiceName,
  hasCompleted,
  needsAttention,
  ServiceRows,
  serviceIcon,
  serviceRow,
  serviceTroubleText,
  steadyTaskCounts,
} from './service-rows';

const PREFIX = 'stack:';
/** Stacks start expanded in a swarm with up to this many services. */
const mostUnfolded = 12;

export const stackNameOf = ({ Spec }: Service): string | undefined => Spec.Labels?.[stackLabel] || undefined;

export function stackNameOfRow(row: Row): string | undefined {
  return row.id.startsWith(PREFIX) ? row.id.slice(PREFIX.length) : undefined;
}

/**
 * The tree of stacks, each with its services and their tasks.
 *
 * A stack's row stays the same through a crash loop. While VS Code refreshes a row, it forgets the rows below it, and a
 * click on one of their buttons reaches the command without its service.
 */
export class StackRows implements RowSource {
  readonly #services: ServiceRows;

  /** `fileOf` returns the name of the file that a stack came from, if known. */
  constructor(
    private readonly model: ClusterModel,
    private readonly fileOf: (stack: string) => string | undefined,
  ) {
    this.#services = new ServiceRows(model);
  }

  roots(): Row[] {
    const { model } = this;
    const stacks = this.#stacks();
    const isUnfolded = stacks.size === 1 || model.objects.services.size <= mostUnfolded;
    return [...stacks]
      .sort(([a], [b]) => byName(a, b))
      .map(([name, services]): Row => {
        const file = this.fileOf(name);
        return {
          id: `${PREFIX}${name}`,
          kind: 'group',
          label: name,
          description: joinDescription(stackCount(model, services), problemCount(model, services)),
          icon: stackIcon(model, services),
          context: ` stack ${file === undefined ? '' : 'file '}`,
          folding: isUnfolded ? 'unfolded' : 'folded',
        };
      });
  }

  children(row: Row): Row[] {
    const stack = stackNameOfRow(row);
    if (stack === undefined) return this.#services.children(row);
    return (this.#stacks().get(stack) ?? [])
      .sort(byServiceName)
      .map((service) => serviceRow(this.model, service, undefined, shortName(stack, service.Spec.Name)));
  }

  tooltip(row: Row): string {
    const stack = stackNameOfRow(row);
    if (stack === undefined) return this.#services.tooltip(row);
    const services = this.#stacks().get(stack) ?? [];
    return factsMarkdown(stack, [
      [t('Services'), services.map(({ Spec }) => shortName(stack, Spec.Name)).join(', ')],
      [t('Tasks'), stackCount(this.model, services)],
      [t('Failing'), this.#sickText(stack, services)],
      [t('File'), this.fileOf(stack)],
    ]);
  }

  #sickText(stack: string, services: readonly Service[]): string {
    const sick = services.filter((service) => needsAttention(this.model, service)).sort(byServiceName);
    return joinDescription(
      ...sick.map(
        (service) => `${shortName(stack, service.Spec.Name)}: ${serviceTroubleText(this.model, service, true)}`,
      ),
    );
  }

  #stacks(): Map<string, Service[]> {
    const stacks = Map.groupBy(this.model.objects.services.values(), (service) => stackNameOf(service) ?? '');
    stacks.delete('');
    return stacks;
  }
}

/**
 * Formats a stack's running and desired tasks, as `5/6`. A service's extra tasks and the tasks of a crash loop aren't
 * counted as running, and completed tasks aren't counted as desired.
 */
export function stackCount(model: ClusterModel, services: readonly Service[]): string {
  if (services.every((service) => hasCompleted(model, service))) return t('completed');

  const sum = { running: 0, wanted: 0 };
  for (const service of services) {
    const { running, completed, wanted } = steadyTaskCounts(model, service);
    const open = Math.max(0, wanted - completed);
    sum.running += Math.min(running, open);
    sum.wanted += open;
  }
  return `${sum.running}/${sum.wanted}`;
}

/** Counts a stack's services that have a problem. Their own rows and the stack's hover say which. */
function problemCount(model: ClusterModel, services: readonly Service[]): string | undefined {
  const { length } = services.filter((service) => needsAttention(model, service));
  if (length === 0) return undefined;

  return length === 1 ? t('1 problem') : t('{0} problems', length);
}

/** A stack has the colour of its worst service. */
function stackIcon(model: ClusterModel, services: readonly Service[]): RowIcon {
  const shown = new Set(services.map((service) => serviceIcon(model, service).color));
  const color = [colors.bad, colors.warn, colors.busy, colors.good].find((candidate) => shown.has(candidate));
  return { name: 'package', color: color ?? colors.off };
}
