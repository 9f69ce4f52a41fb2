// Reads the objects that a change rests on, in one form for all kinds.
import type { EngineClient } from '../../../client/engine-client';
import { refusalOf } from '../../../client/transport';
import { isRecord } from '../../../formats/collections';

/** A service, node, network, secret, config or volume, as the engine had it at one moment. */
export interface StoredObject {
  readonly id: string;
  readonly name: string;
  readonly version?: number;
  /** The part that users write. It omits the state that the swarm changes by itself. */
  readonly spec: unknown;
  readonly previousSpec?: unknown;
}

/** The fields of the engine's answers. Networks and volumes have no `Spec`. */
interface Answer {
  readonly ID?: string;
  readonly Id?: string;
  readonly Name?: string;
  readonly CreatedAt?: string;
  readonly Labels?: unknown;
  readonly Version?: { readonly Index: number };
  readonly Spec?: { readonly Name?: string };
  readonly PreviousSpec?: unknown;
  readonly Description?: { readonly Hostname?: string };
}

export function storedObject(answer: unknown): StoredObject | undefined {
  if (!isRecord(answer)) return undefined;
  const { ID, Id, Name, CreatedAt, Labels, Version, Spec, PreviousSpec, Description } = answer as Answer;
  const id = ID ?? Id ?? Name;
  if (typeof id !== 'string') return undefined;

  return {
    id,
    name: Description?.Hostname ?? Spec?.Name ?? Name ?? id,
    version: Version?.Index,
    // A volume has no ID, so only its age and labels tell it from a later volume of the same name.
    spec: Spec ?? { CreatedAt, Labels: Labels ?? {} },
    previousSpec: PreviousSpec,
  };
}

/** Reads an object from a collection such as `services`. Returns undefined if it doesn't exist. */
export async function readObject(client: EngineClient, kind: string, id: string): Promise<StoredObject | undefined> {
  const request = { method: 'GET', path: `/${kind}/${encodeURIComponent(id)}` } as const;
  const { status, body } = await client.transport.request(request);
  if (status === 404) return undefined;
  if (status >= 400) throw refusalOf(request, status, body);
  return storedObject(body);
}

/** Returns the object with exactly this name. If the engine can't tell, the request that creates it finds out. */
export async function objectNamed(client: EngineClient, kind: string, name: string): Promise<StoredObject | undefined> {
  if (name === '') return undefined;
  const found = await readObject(client, kind, name).catch(() => undefined);
  return found?.name === name ? found : undefined;
}
