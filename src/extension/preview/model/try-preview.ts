// The preview's trial. It runs in the trials' thread, which also parses the files.

import type { ProfileName } from '../../../api';
import { defaultProfile, profiles } from '../../../api';
import { analyse } from '../../../trials/analysis/analyse';
import type { StackConnections } from '../../../trials/analysis/connections';
import { joinConnections } from '../../../trials/analysis/connections';
import { TrialMemory } from '../../../trials/analysis/memory';
import type { CompleteStack } from '../../../trials/complete/fitting/complete-stack';
import { withRepairHints } from '../../../trials/repair/hints';
import { SwarmSpecs } from '../../../trials/repair/swarm-specs';
import type { EditorInputs } from '../../analysis/model/request';
import { requestFor } from '../../analysis/model/request';
import type { MissingFile } from './missing-files';
import { listMissingFiles } from './missing-files';

export interface PreviewInputs extends EditorInputs {
  /** The name of the stack whose file is previewed. A preview of the whole project has none. */
  readonly own?: string | undefined;
}

export interface Preview extends StackConnections {
  readonly own: string | undefined;
  /** The version of Docker that the trial has used. */
  readonly profile: ProfileName;
  readonly engine: string;
  /** The variables that got example values. */
  readonly examples: readonly string[];
  readonly missingFiles: readonly MissingFile[];
  /** The paths of the bind-mounted files that the trial has read. */
  readonly mounted: readonly string[];
  /** The stacks that were tried apart from the main swarm, because they are unsure or run elsewhere. */
  readonly apart: readonly string[];
}

type ReadStack = CompleteStack & { readonly stack: string };

/** A preview, with what a search for repairs needs. Only the preview leaves the trials' thread. */
export interface PreviewTrial {
  readonly preview: Preview;
  readonly stacks: readonly ReadStack[];
  readonly swarm: SwarmSpecs;
}

/** The previews and the searches for repairs of one thread share their results. */
const threadMemory = new TrialMemory();

export const tryPreview = async (inputs: PreviewInputs): Promise<Preview> => (await runPreview(inputs)).preview;

/** Throws if Docker would refuse the previewed stack. */
export async function runPreview({ own, memory = threadMemory, ...inputs }: PreviewInputs): Promise<PreviewTrial> {
  const mounted = new Set<string>();
  // If two stacks clash, as over a port, the previewed one wins.
  const sources = inputs.sources.toSorted((a, b) => Number(b.stack === own) - Number(a.stack === own));
  const depth = { memory, assumesAll: true, listsConnections: true };
  const analysis = await analyse(...requestFor({ ...inputs, sources, ...depth }, mounted));
  const { cluster, trial } = analysis;
  const { completed: stacks = [], connections, unsureConnections } = trial ?? {};
  const found = joinConnections([connections, unsureConnections].flatMap((list) => list ?? []));
  const profile = trial?.profile ?? defaultProfile;

  const unread = analysis.unread.map(({ stack, error }) => ({ stack, error }));
  const refused = [...unread, ...found.refused].find(({ stack }) => stack === own);
  if (refused) throw new Error(refused.error);

  const { services = [], networks = [] } = trial?.copy ?? {};
  const swarm = new SwarmSpecs(
    services.map(({ service }) => service),
    networks,
  );
  const states = new Map(services.map(({ service, state }) => [service.Spec.Name, state]));
  const networksOf = (name: string) => {
    const service = swarm.service(name);
    return service && swarm.networksOf(service);
  };

  const examples = new Set(stacks.flatMap((stack) => stack.examples.variables));
  const preview = {
    ...found,
    connections: withRepairHints(swarm, found.connections),
    own,
    profile,
    engine: cluster?.engine ?? profiles[profile].engineVersion,
    services: found.services.map((service) => ({
      ...service,
      state: states.get(service.name),
      networks: networksOf(service.name),
    })),
    refused: [...unread, ...found.refused],
    examples: [...examples],
    missingFiles: stacks.flatMap(listMissingFiles),
    mounted: [...mounted],
    apart: analysis.stacks.flatMap(({ stack, swarm, isUnsure }) => (isUnsure || swarm !== undefined ? stack : [])),
  };
  return { preview, stacks, swarm };
}
