// Analyses stacks that a test has loaded from texts.

import { planForPage } from '../../../extension/analysis/model/plan';
import type { EditorInputs } from '../../../extension/analysis/model/request';
import { requestFor } from '../../../extension/analysis/model/request';
import { toAbsolutePath } from '../../../stack/compose/paths';
import type { PlanOptions } from '../../report/testing/planned';
import { withLists } from '../../report/testing/planned';
import { analyse } from '../analyse';
import { listConnections } from '../connections';

export function inputsOf(stacks: readonly PlanOptions[]): EditorInputs {
  const { stack: _, loaded: __, ...shared } = stacks[0]!;
  const texts = new Map<string, string>();

  const sources = stacks.map(({ stack, loaded, env = {} }, index) => {
    const files = loaded.sources.map(({ name, document }) => {
      const path = toAbsolutePath(loaded.folder, index > 0 ? `${stack}.${name}` : name);
      texts.set(path, document.text);
      return path;
    });
    return { stack, files, env };
  });
  const read = async (path: string) =>
    texts.has(path) ? new TextEncoder().encode(texts.get(path)) : shared.read(path);
  return { ...shared, sources, read };
}

export const planAndCheck = async (options: PlanOptions, projectDisk?: EditorInputs['projectDisk']) =>
  withLists(await planForPage({ ...inputsOf([{ ...options, read: projectDisk?.read ?? options.read }]), projectDisk }));

export async function connectionsOfStacks(stacks: readonly PlanOptions[]) {
  const [opened, request] = requestFor({ ...inputsOf(stacks), listsConnections: true });
  const text = stacks[0]?.images;
  const analysis = await analyse(opened, { ...request, imagesFile: text ? { path: '/images.yml', text } : undefined });
  return listConnections(analysis.stacks);
}
