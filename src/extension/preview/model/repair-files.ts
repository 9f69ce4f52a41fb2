// Searches for the edit of a project's files that repairs a connection. Each trial is the preview's own.

import { nativePath } from '../../../client/user-files/node/disk';
import type { ConnectionStep, Fix } from '../../../problems/fix';
import { ownersOfServices } from '../../../trials/analysis/places';
import type { TriedConnection } from '../../../trials/connections/connection';
import { connectionKey } from '../../../trials/connections/connection';
import type { FileChange } from '../../../trials/repair/file-steps';
import { fileChangesOf } from '../../../trials/repair/file-steps';
import { needsRepair } from '../../../trials/repair/propose';
import type { TriedState } from '../../../trials/repair/search';
import { searchRepair } from '../../../trials/repair/search';
import type { PreviewInputs, PreviewTrial } from './try-preview';
import { runPreview } from './try-preview';

/** A fix, with the texts that its steps have given the files in the trial. */
export interface FileRepair extends Fix<ConnectionStep> {
  readonly changes: readonly FileChange[];
}

export interface FileSearch {
  /** False if the files don't have the fault, for example after an operator has changed the running service. */
  readonly isInFiles: boolean;
  readonly repair?: FileRepair | undefined;
}

interface FilesState extends TriedState, Pick<PreviewTrial, 'stacks'> {
  /** The edited files, by their native paths. */
  readonly changes: ReadonlyMap<string, FileChange>;
}

export async function repairInFiles(inputs: PreviewInputs, connection: TriedConnection): Promise<FileSearch> {
  const start = await stateOf(inputs, new Map());
  const isInFiles = start.connections.some(
    (one) => connectionKey(one) === connectionKey(connection) && needsRepair(one),
  );

  const found = await searchRepair(start, connection, (state, step) => tryStep(inputs, state, step));
  if (!found) return { isInFiles };

  const { fix, state } = found;
  return { isInFiles, repair: { ...fix, changes: [...state.changes.values()] } };
}

async function tryStep(
  inputs: PreviewInputs,
  state: FilesState,
  step: ConnectionStep,
): Promise<FilesState | undefined> {
  const owner = ownersOfServices(state.stacks).get(step.service);
  const made = owner ? await fileChangesOf(step, owner) : [];
  // A stand-in for a missing file is ours, and not the user's.
  if (made.length === 0 || made.some(({ file }) => owner?.examples.files.includes(file))) return undefined;

  const changes = new Map(state.changes);
  for (const change of made) {
    const path = nativePath(change.file);
    changes.set(path, { ...change, before: changes.get(path)?.before ?? change.before });
  }

  // The trial throws if Docker would refuse the edited stack.
  return stateOf(inputs, changes).catch(() => void inputs.signal?.throwIfAborted());
}

async function stateOf(inputs: PreviewInputs, changes: FilesState['changes']): Promise<FilesState> {
  const edited = new Map([...changes].map(([path, { after }]) => [path, after]));
  const read: PreviewInputs['read'] = async (path) => {
    const text = edited.get(nativePath(path));
    return text === undefined ? inputs.read(path) : new TextEncoder().encode(text);
  };

  inputs.signal?.throwIfAborted();
  const unsaved = inputs.unsaved && new Map([...inputs.unsaved, ...edited]);
  const { preview, swarm, stacks } = await runPreview({ ...inputs, read, unsaved });
  inputs.signal?.throwIfAborted();

  const { connections, failures, refused } = preview;
  const failing = [
    ...failures.flatMap(({ services = [] }) => services),
    ...refused.map(({ stack }) => `stack ${stack}`),
  ];
  return { swarm, stacks, changes, connections, failing };
}
