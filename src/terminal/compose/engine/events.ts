import { jsonLines } from '../../../client/json-lines';
import type { Api } from '../../docker/api';
import { label } from './labels';

/** Something that happened to a container of a project. */
export interface ProjectEvent {
  /** Nanoseconds since the epoch. */
  readonly time: number;
  readonly action: string;
  readonly id: string;
  readonly service: string;
  /** Without Compose's own labels. */
  readonly attributes: Readonly<Record<string, string>>;
}

interface EngineEvent {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: { readonly ID: string; readonly Attributes: Readonly<Record<string, string>> };
  readonly time: number;
  readonly timeNano?: number;
}

/** What happens to the containers of a project from now on, but for those of `run`. */
export async function* eventsOf(
  api: Api,
  project: string,
  services: readonly string[],
  signal?: AbortSignal,
): AsyncGenerator<ProjectEvent> {
  const query = { filters: { label: [`${label.project}=${project}`], type: ['container'] } };
  const chunks = await api.stream('GET', '/events', { query, ...(signal ? { signal } : {}) });
  for await (const { Action: action, Actor, time, timeNano } of jsonLines<EngineEvent>(chunks)) {
    const all = Actor.Attributes;
    const service = all[label.service] ?? '';
    if (all[label.oneoff] === 'True' || (services.length > 0 && !services.includes(service))) continue;
    const own = Object.entries(all).filter(([name]) => !name.startsWith('com.docker.compose.'));
    yield { time: timeNano ?? time * 1e9, action, id: Actor.ID, service, attributes: Object.fromEntries(own) };
  }
}
