import type { App } from '../app';
import type { SwarmTerminals } from '../terminals/swarm';
import { registerScriptHelp } from './completion';
import { registerScriptRuns } from './run';

/** Registers help with `docker` commands in shell scripts, and the buttons that run them in the Swarm terminal. */
export function registerScripts(app: App, terminals: SwarmTerminals): void {
  registerScriptHelp(app);
  registerScriptRuns(app, terminals);
}
