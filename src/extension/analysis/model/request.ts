// Turns the editor's inputs, which can cross to the trials' thread, into a request for the analysis.
import { disk, nativePath } from '../../../client/user-files/node/disk';
import type { Files } from '../../../simulation/unix/files';
import type { VariableOrigins } from '../../../stack/compose/origins';
import { folderOf } from '../../../stack/compose/paths';
import type { ProjectDisk } from '../../../stack/project/disk';
import type { OpenedProject, OpenedStack } from '../../../stack/project/open';
import type { Project } from '../../../stack/project/types';
import type { AnalysisRequest, TrialRequest, Variables } from '../../../trials/analysis/analysis';
import type { RequestWithTrial } from '../../../trials/analysis/complete';

/** A stack with the name and the variables that the user has chosen in the editor. */
export interface EditorStack extends Pick<OpenedStack, 'evidence' | 'swarm' | 'missingVariables'> {
  readonly stack: string;
  readonly files: readonly string[];
  readonly env: Variables;
  /** The files that `env` has values from. The last one wins. */
  readonly variableFiles?: readonly string[] | undefined;
  readonly origins?: VariableOrigins | undefined;
  readonly project?: Project | undefined;
  /** If true, the stack isn't reported, and is deployed only if something ties it to one that is. */
  readonly isNeighbour?: boolean | undefined;
}

export interface EditorInputs extends TrialRequest, Pick<AnalysisRequest, 'cluster' | 'ignore'> {
  readonly sources: readonly EditorStack[];
  readonly read: ProjectDisk['read'];
  /** Without this, the analysis finds only the files that the stacks name. */
  readonly projectDisk?: ProjectDisk | undefined;
  /** The unsaved texts by path. If this is absent, the trial reads no bind mounts from this machine. */
  readonly unsaved?: ReadonlyMap<string, string> | undefined;
}

const emptyDisk = { list: async () => [], stat: async () => undefined, realPath: async (path: string) => path };

/** `mounted` collects the paths of the bind-mounted files that the trial reads. */
export function requestFor(inputs: EditorInputs, mounted = new Set<string>()): [OpenedProject, RequestWithTrial] {
  const { sources, read, projectDisk = emptyDisk, unsaved, cluster, ignore, ...trial } = inputs;
  const variables = new Map<OpenedStack, EditorStack>();
  const stacks: OpenedStack[] = [];
  const neighbours: OpenedStack[] = [];
  const isAlone = sources.filter(({ isNeighbour }) => !isNeighbour).length === 1;
  for (const source of sources) {
    const { stack, files, missingVariables, project, evidence, swarm, isNeighbour } = source;
    const [first = '', ...overrides] = files;
    const opened: OpenedStack = {
      name: stack,
      files: [first, ...overrides],
      variables: [],
      missingVariables,
      project,
      evidence,
      swarm,
      isNamed: isAlone && !isNeighbour,
    };
    variables.set(opened, source);
    (isNeighbour ? neighbours : stacks).push(opened);
  }

  const files = {
    disk: { ...projectDisk, read },
    folder: sources[0]?.project?.root ?? folderOf(sources[0]?.files[0] ?? ''),
    variablesOf: (stack: OpenedStack) => variables.get(stack)?.env ?? {},
    originsOf: (stack: OpenedStack) => variables.get(stack)?.origins,
  };
  return [
    { stacks, neighbours, folders: [] },
    { files, cluster, ignore, trial: { ...trial, readsDotEnv: false, disk: unsaved && editedDisk(unsaved, mounted) } },
  ];
}

/** *Run All Stacks* uses the simulated swarm's own nodes, whatever swarm the project describes. */
export const withoutDescribedSwarm = (inputs: EditorInputs): EditorInputs => ({
  ...inputs,
  sources: inputs.sources.map(({ project, ...source }) => ({
    ...source,
    project: project && { ...project, cluster: undefined },
  })),
});

function editedDisk(unsaved: ReadonlyMap<string, string>, opened: Set<string>): Files {
  return {
    ...disk,
    read(path) {
      opened.add(nativePath(path));
      return unsaved.get(nativePath(path)) ?? disk.read(path);
    },
  };
}
