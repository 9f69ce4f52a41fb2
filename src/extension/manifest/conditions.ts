// The `when` conditions that several commands and menus share.

export const whenSimulated = 'swarmscope.real != true';

/** The `when` condition for a desktop editor. A browser has neither sockets nor Docker contexts. */
export const whenDesktop = '!swarmscope.web';

export const whenServicesRun = 'swarmscope.hasServices';
export const whenStacksRun = 'swarmscope.stacks';
export const whenStackFile = 'swarmscope.stackFile';

/** An empty swarm keeps the palette short, so the commands that a newcomer doesn't start with wait for this. */
export const whenInUse = 'swarmscope.isInUse';
export const whenOwnDocker = `${whenInUse} && ${whenSimulated} && ${whenDesktop}`;
