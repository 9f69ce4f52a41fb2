import type { EventMessage } from '../../../api';
import type { FilterArgs } from '../router/filters';
import { matchLabels } from '../router/filters';

/** Actions whose name continues after a colon. A filter matches the part before the colon. */
const families = ['exec_create', 'exec_start', 'health_status'];

/** Filters that match an event's actor by a prefix of its ID or name. */
const actors = ['container', 'plugin', 'volume', 'network', 'daemon', 'service', 'secret', 'config', 'node'] as const;

/** Returns true if an event passes the filters of `GET /events`. Unknown filter keys are ignored (API-73). */
export function matchesEventFilters(filters: FilterArgs, event: EventMessage): boolean {
  return (
    exact(filters, 'event', event.Action, family(event.Action)) &&
    exact(filters, 'type', event.Type) &&
    exact(filters, 'scope', event.scope) &&
    matchLabels(filters, 'label', event.Actor.Attributes) &&
    imageFits(filters, event) &&
    actors.every((key) => fuzzy(filters, key, event.Actor.ID, event.Actor.Attributes.name))
  );
}

function family(action: string): string | undefined {
  return families.find((name) => action.startsWith(`${name}:`));
}

function exact(filters: FilterArgs, key: string, ...values: readonly (string | undefined)[]): boolean {
  const wanted = filters.get(key);
  return !wanted || wanted.length === 0 || values.some((value) => value !== undefined && wanted.includes(value));
}

function fuzzy(filters: FilterArgs, key: string, ...values: readonly (string | undefined)[]): boolean {
  const wanted = filters.get(key);
  if (!wanted || wanted.length === 0) return true;
  return values.some((value) => value !== undefined && wanted.some((prefix) => value.startsWith(prefix)));
}

function imageFits(filters: FilterArgs, event: EventMessage): boolean {
  const wanted = filters.get('image');
  if (!wanted || wanted.length === 0) return true;
  const attribute = event.Type === 'image' ? 'name' : 'image';
  const names = [event.Actor.ID, event.Actor.Attributes[attribute]].filter((name) => name !== undefined);
  return names.some((name) => wanted.includes(name) || wanted.includes(withoutTag(name)));
}

function withoutTag(whole: string): string {
  const name = whole.replace(/@.*/, '');
  const colon = name.lastIndexOf(':');
  return colon > name.lastIndexOf('/') ? name.slice(0, colon) : name;
}
