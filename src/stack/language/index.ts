/** Editor features for stack files: completion, hovers, hints, outline and renaming. All functions are pure. */
export type { Proposal } from './completion';
export { complete, expectsHost } from './completion';
export type { LiveCluster } from './facts';
export { deployedService } from './facts';
export { hints } from './hints';
export { hover, imageAt } from './hover';
export { completeImage, imageCursorAt } from './image-completion';
export { imageKeys, stackKeys } from './key-completion';
export type { OutlineEntry } from './outline';
export { outline } from './outline';
export { rename, whyNotRenamable } from './rename';
export { guessStackName, statedStackName } from './stack-name';
export type { Occurrence } from './symbols';
export { StackSymbols } from './symbols';
export { completeTraefikLabel, traefikDefinitions, traefikLabelAt } from './traefik-labels';
