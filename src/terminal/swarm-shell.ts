export { readServiceCreate } from './docker/service/typed';
