import type { App } from '../app';
import type { SwarmTerminals } from '../terminals/swarm';
import { registerScriptHelp } from './completion';
import { registerScriptRuns } from './run';

export function registerScripts(app: App, terminals: SwarmTerminals): void {
  registerScriptHelp(app);
  registerScriptRuns(app, terminals);
}
