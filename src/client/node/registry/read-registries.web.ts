import type * as machine from './read-registries';

export const readRegistries: typeof machine.readRegistries = async () => {
  throw new Error("A browser can't reach registries. Run 'swarmscope images' in a checkout of the project.");
};
