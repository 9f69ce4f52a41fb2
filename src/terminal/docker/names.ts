import type { Node, Service } from '../../api';
import type { Api } from './api';
import { encodePathSegment } from './api';
import { CliError } from './errors';

/** Resolves node and service IDs to names, with a cache. An ID that can't be resolved is returned as is. */
export class Names {
  readonly #known = new Map<string, string>();

  constructor(
    private readonly api: Api,
    /** True to return IDs without resolving them. */
    private readonly plain: boolean,
  ) {}

  node(id: string): Promise<string> {
    return this.#find(id, async () => {
      const { Spec, Description } = await this.api.get<Node>(`/nodes/${encodePathSegment(id)}`);
      return Spec.Name || Description?.Hostname || id;
    });
  }

  service(id: string): Promise<string> {
    return this.#find(id, async () => (await this.api.get<Service>(`/services/${encodePathSegment(id)}`)).Spec.Name);
  }

  async #find(id: string, ask: () => Promise<string>): Promise<string> {
    if (this.plain || id === '') return id;
    const known = this.#known.get(id);
    if (known !== undefined) return known;
    const name = await ask().catch((error) => {
      if (error instanceof CliError) return id;
      throw error;
    });
    this.#known.set(id, name);
    return name;
  }
}

/** Resolves `self` to the ID of the engine's own node. Returns any other name unchanged. */
export async function nodeReference(api: Api, name: string): Promise<string> {
  if (name !== 'self') return name;
  const { Swarm } = await api.get<{ readonly Swarm: { readonly NodeID: string } }>('/info');
  if (Swarm.NodeID !== '') return Swarm.NodeID;
  // If the engine isn't a manager, listing nodes throws an error that explains why.
  await api.get('/nodes');
  throw new CliError('node ID not found in /info');
}

/** Returns a name or ID, trimmed. Throws if it is empty. */
export function requireNameOrId(kind: string, id: string): string {
  if (id.trim() === '') throw new CliError(`invalid ${kind} name or ID: value is empty`);
  return id.trim();
}
