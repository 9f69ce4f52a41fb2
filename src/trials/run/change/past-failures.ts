// Decides whether the failures of a spec that the swarm has given up still say something about a new one.

import type { TaskSpec } from '../../../api';
import { sameSpec } from '../../../simulation/swarm/orchestrator/spec-equality';
import type { Precedent } from '../../../simulation/swarm/precedent';
import { isFailure, traitsOf } from '../../../simulation/swarm/precedent';
import { withoutDigest } from '../../../stack/change/specs';

type Settings = Readonly<Record<string, unknown>>;

/** Returns the settings under which a task has failed. Its node and its ports are no part of a task's spec. */
function settingsOfFailure({ When }: Precedent, working: TaskSpec): Settings {
  const { ContainerSpec, NodeID, Ports, ...others } = When;
  if (!ContainerSpec) return others;

  const unset = Object.fromEntries(Object.keys(working.ContainerSpec ?? {}).map((name) => [name, null]));
  return { ...unset, ...ContainerSpec, ...others };
}

/** The suspects are the settings in which the failed tasks differ from one that runs. A new image may follow a bad one. */
function avoidsSuspects(failure: Precedent, working: TaskSpec, wanted: TaskSpec): boolean {
  const failed = settingsOfFailure(failure, working);
  const good: Settings = traitsOf({ Spec: working });
  const next: Settings = traitsOf({ Spec: wanted });

  const hasOtherImage = withoutDigest(String(next.Image)) !== withoutDigest(String(failed.Image));
  const suspects = Object.keys(failed).filter((name) => !sameSpec(failed[name], good[name]));
  const isAvoided = (name: string) => sameSpec(next[name], good[name]) || (name === 'Image' && hasOtherImage);
  return suspects.length > 0 && suspects.every(isAvoided);
}

/** True if the swarm no longer tries the failed tasks, and `wanted` has none of the settings that set them apart. */
export const avoidsFailures = (
  precedents: readonly Precedent[],
  running: readonly TaskSpec[],
  wanted: TaskSpec,
): boolean =>
  precedents.some(isFailure) &&
  precedents
    .filter(isFailure)
    .every((failure) => failure.IsPast && running.some((working) => avoidsSuspects(failure, working, wanted)));
