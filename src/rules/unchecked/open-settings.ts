// Finds the settings that depend on a node or a program, unless a running task proves that they work.
import type { Node } from '../../api';
import { withoutCredentials } from '../../formats/credentials';
import { hostnameOf, shortList } from '../../observation/swarm-problem';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { TrialService } from '../../stack/change/changed-service';
import { distinctSpecs, nodesFor, openRisks } from '../../stack/change/changed-service';
import { isRaised, uncertainSettings } from '../../stack/change/fields';
import { mayComplete } from '../../stack/change/specs';
import type { ChangeFacts } from '../on-copy';
import { unprovenServices } from '../on-copy';

interface OpenSettings {
  readonly service: TrialService;
  readonly ofProgram: readonly string[];
  readonly removed: readonly string[];
  readonly ofNodes: readonly string[];
  /** The nodes on which no task runs with one of `ofNodes`. */
  readonly unproven: readonly Node[];
}

export const findOpenSettings = memoizeByObject((facts: ChangeFacts): OpenSettings[] =>
  unprovenServices(facts).map((service) => openSettingsOf(service, facts)),
);

export const listHostnames = (nodes: readonly Node[]): string => shortList(nodes.map(hostnameOf).sort());

function openSettingsOf(service: TrialService, facts: ChangeFacts): OpenSettings {
  const { image, before, running, wanted, isRevert } = service;
  const { cluster, showValues, images, evidence } = facts;
  const isUnknown = facts.undescribedImages?.includes(image);
  const nodes = nodesFor(wanted, cluster);

  const settings = uncertainSettings(wanted.TaskTemplate);
  let shown = showValues ? settings : undefined;
  const showSetting = (index: number): string => {
    shown ??= uncertainSettings(withoutCredentials(wanted.TaskTemplate));
    const whole = shown[index]?.text ?? '';
    return whole.length > 100 ? `${whole.slice(0, 100)}…` : whole;
  };
  // A job has no running task to prove its settings, so trust them. If its last run failed, the copy reproduces that
  // failure.
  const hasEnded = before !== undefined && running.length === 0 && mayComplete(before);
  const current = (hasEnded ? [before.Spec.TaskTemplate] : distinctSpecs(running)).flatMap(uncertainSettings);
  const present = new Set(current.map(({ text }) => text));
  const oldNodes = before ? nodesFor(before.Spec, cluster) : [];
  // A revert returns to settings with which the program has already run.
  const risks = isRevert ? [] : openRisks({ before, running, wanted }, withImageRecords(images, cluster?.images));
  const ofProgram = risks.flatMap((risk) => risk.with ?? []);
  const ofNodes: string[] = [];
  const unproven = new Set<Node>();
  for (const [index, setting] of settings.entries()) {
    if (current.some((old) => isRaised(old, setting))) continue;
    const { on, key, text } = setting;
    const proven = evidence?.get(key);
    if (on === 'program') {
      if (!isRevert && !proven && !present.has(text) && (cluster || isUnknown)) ofProgram.push(showSetting(index));
      continue;
    }
    const isUnchanged =
      on === 'node' && (hasEnded || running.some(({ NodeID }) => proven?.has(NodeID))) && present.has(text);
    const open = nodes.filter((node) => !proven?.has(node.ID) && !(isUnchanged && oldNodes.includes(node)));
    // Without a real swarm, the plan's list of assumed commands already covers folders and volumes.
    if (cluster?.nodes ? open.length === 0 : on === 'place' && !cluster) continue;
    ofNodes.push(showSetting(index));
    for (const node of open) unproven.add(node);
  }

  const removed = risks.flatMap((risk) => risk.without ?? []);
  return { service, ofProgram, removed, ofNodes, unproven: [...unproven] };
}
