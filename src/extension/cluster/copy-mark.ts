import type { App } from '../app';

const key = 'swarmscope.copyOf';

/**
 * Records which real swarm the simulation was copied from. The record holds only while the simulation has the copy's
 * first node.
 */
export const copiedFrom = {
  remember: (app: App, name: string, node: string) => app.context.workspaceState.update(key, { name, node }),
  name({ context, model, real, file }: Pick<App, 'context' | 'model' | 'real' | 'file'>): string | undefined {
    if (real !== undefined || file !== undefined) return undefined;
    const { name, node } = context.workspaceState.get<{ name?: unknown; node?: unknown }>(key) ?? {};
    return typeof name === 'string' && typeof node === 'string' && model.objects.nodes.get(node) ? name : undefined;
  },
};
