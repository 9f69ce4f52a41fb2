export { dockerCompose } from './old';
export { composePlugin } from './plugin';
export { standaloneCompose } from './standalone';
