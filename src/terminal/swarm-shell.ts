export { readNetworkCreate } from './docker/network/request';
export { listServiceFlags, readServiceCreate, readServiceUpdate } from './docker/service/typed';
