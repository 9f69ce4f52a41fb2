import type { App } from '../app';

const key = 'swarmscope.copyOf';

/**
 * Records which real swarm the simulation was copied from. The record stores a node's ID, and is ignored once the
 * simulation no longer has that node.
 */
export const copiedFrom = {
  remember: (app: App, name: string, node: string) => app.context.workspaceState.update(key, { name, node }),
  name({ context, model, real, file }: Pick<App, 'context' | 'model' | 'real' | 'file'>): string | undefined {
    if (real !== undefined || file !== undefined) return undefined;
    const { name, node } = context.workspaceState.get<{ name?: unknown; node?: unknown }>(key) ?? {};
    return typeof name === 'string' && typeof node === 'string' && model.objects.nodes.get(node) ? name : undefined;
  },
};
