/** How a running swarm shows a cause. */
export type SwarmRules = object;
