import type { ContainerSummary } from '../../../api';
import type { Api } from '../../docker/api';
import { label } from './labels';

/** A container of a project. */
export interface Own {
  readonly id: string;
  readonly name: string;
  readonly service: string;
  readonly number: number;
  readonly hash: string;
  /** Made by `run`. */
  readonly oneoff: boolean;
  /** Its place in the engine's list: the newest comes first. */
  readonly place: number;
  readonly summary: ContainerSummary;
}

export const isRunning = ({ summary }: Own): boolean => summary.State === 'running';

/** The containers of the named services; without names all. */
export const ofServices = (all: readonly Own[], names: readonly string[]): Own[] =>
  all.filter(({ service }) => names.length === 0 || names.includes(service));

/** Sorts containers by their names. */
export const byName = (a: Own, b: Own): number => (a.name < b.name ? -1 : 1);

/** The container's own name, among those that links gave it. */
function nameOf({ Id, Names }: ContainerSummary): string {
  const names = (Names ?? []).map((name) => name.replace(/^\//, ''));
  return names.find((name) => !name.includes('/')) ?? names[0] ?? Id.slice(0, 12);
}

/** The containers of a project by service and number; `all`: also those that do not run. */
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
