import { decodeTextFile } from '../../formats/text';
import type { ClusterView } from '../../stack/checks';
import { readCluster } from '../../stack/checks';
import type { Project } from '../../stack/project/types';

/** The last description that was read. A snapshot may be too large to parse after each keystroke. */
let last: { readonly text: string; readonly nodes: ClusterView['nodes'] } | undefined;

/**
 * Returns the nodes of a project's cluster, if its file can be read. The editor checks one stack at a time, so it would
 * misjudge the cluster's other objects, which the other stacks may create.
 */
export async function projectNodes(
  project: Project | undefined,
  read: (path: string) => Promise<Uint8Array>,
): Promise<ClusterView['nodes']> {
  if (project?.cluster === undefined) return undefined;

  try {
    const text = decodeTextFile(await read(project.cluster));
    if (last?.text !== text) last = { text, nodes: readCluster(text).nodes };
    return last.nodes;
  } catch {
    return undefined;
  }
}
