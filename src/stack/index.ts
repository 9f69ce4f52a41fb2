/** Loads stack files as the docker command does, and deploys and removes stacks. The diagnostics are in `checks`. */

export { formatDuration, parseDuration } from '../formats/duration';
export { splitWords } from '../formats/words';
export type { DotEnv } from './compose/dotenv';
export { readDotEnv } from './compose/dotenv';
export type { LoadedStack } from './compose/load';
export { loadStack } from './compose/load';
export { printConfig } from './compose/print';
export type * from './compose/types';
export { shortName, stackLabel } from './convert/namespace';
export type { ResolveImage, StackHost } from './deploy/deploy';
export { checkStackName, deployStack } from './deploy/deploy';
export { StackError } from './deploy/errors';
export { beforeDeploy, readStack } from './deploy/read';
export { removeStack } from './deploy/remove';
export { SourceDocument } from './yaml/source';
