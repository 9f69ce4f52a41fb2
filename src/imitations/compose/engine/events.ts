import { jsonLines } from '../../../client/json-lines';
import type { Api } from '../../../terminal/docker/api';
import { label } from './labels';

/** An engine event about a container of a Compose project. */
export interface ProjectEvent {
  /** Nanoseconds since the epoch. */
  readonly time: number;
  readonly action: string;
  readonly id: string;
  readonly service: string;
  /** The event's attributes, without Compose's own labels. */
  readonly attributes: Readonly<Record<string, string>>;
}

interface EngineEvent {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: { readonly ID: string; readonly Attributes: Readonly<Record<string, string>> };
  readonly time: number;
  readonly timeNano?: number;
}

/** Streams new events of a project's containers, except for the containers of `compose run`. */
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
