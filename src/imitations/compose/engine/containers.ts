import type { ContainerSummary } from '../../../api';
import type { Api } from '../../../terminal/docker/api';
import { label } from './labels';

/** A container that belongs to a Compose project. */
export interface Own {
  readonly id: string;
  readonly name: string;
  readonly service: string;
  readonly number: number;
  readonly hash: string;
  /** True if `compose run` created the container. */
  readonly oneoff: boolean;
  /** The container's index in the engine's list, which has the newest first. */
  readonly place: number;
  readonly summary: ContainerSummary;
}

export const isRunning = ({ summary }: Own): boolean => summary.State === 'running';

/** Returns the containers of the named services, or all containers if `names` is empty. */
export const containersOfServices = (all: readonly Own[], names: readonly string[]): Own[] =>
  all.filter(({ service }) => names.length === 0 || names.includes(service));

/** Compares containers by name. */
export const byName = (a: Own, b: Own): number => (a.name < b.name ? -1 : 1);

/** Returns the container's own name, ignoring the extra names that links add. */
function nameOf({ Id, Names }: ContainerSummary): string {
  const names = (Names ?? []).map((name) => name.replace(/^\//, ''));
  return names.find((name) => !name.includes('/')) ?? names[0] ?? Id.slice(0, 12);
}

/** Lists a project's containers, sorted by service and number. With `all`, it includes those that aren't running. */
export async function containersOf(api: Api, project: string, all = true): Promise<Own[]> {
  const filters = { label: [`${label.project}=${project}`] };
  const found = await api.get<ContainerSummary[]>('/containers/json', { all, filters });
  return found
    .map((summary, place): Own => {
      const labels = summary.Labels ?? {};
      return {
        id: summary.Id,
        name: nameOf(summary),
        service: labels[label.service] ?? '',
        number: Number(labels[label.number] ?? 0),
        hash: labels[label.hash] ?? '',
        oneoff: labels[label.oneoff] === 'True',
        place,
        summary,
      };
    })
    .sort((a, b) => (a.service === b.service ? a.number - b.number : a.service < b.service ? -1 : 1));
}
