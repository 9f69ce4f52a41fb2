export { readNetworkCreate } from './docker/network/request';
export { readServiceCreate } from './docker/service/typed';
