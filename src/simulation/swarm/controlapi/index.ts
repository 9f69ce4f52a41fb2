/**
 * The managers' control API, which validates requests with SwarmKit's messages and writes them to the store. HTTP, name
 * lookup and filters live in the engine.
 */
export { type ControlAPI, controlAPI } from './control-api';
export { TaskCounts } from './service-statuses';
