// The commands that need neither a swarm nor the simulation, built as one bundle.
export { check } from './command';
export { init } from '../init';
