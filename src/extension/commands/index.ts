import type { App } from '../app';
import { EventChannel } from '../documents/events';
import { ExplanationDocuments } from '../documents/explanation';
import { InspectDocuments } from '../documents/inspect';
import { LogChannels } from '../documents/logs';
import { applyOffer } from './change-page';
import {
  addMissingVariable,
  removeService,
  restartService,
  scaleService,
  updateImage,
  updateService,
} from './change-service';
import { initSwarm, openAgain, removeNetwork, startOver, takeOver } from './cluster';
import type { Command } from './command';
import { registerAll } from './command';
import { createNetwork } from './create-network';
import { createService } from './create-service';
import { dataCommands } from './data';
import { inspectCommands } from './inspect';
import { addNode, editNodeLabels, power, removeNode, setAvailability, setRole, startNodes } from './nodes';
import { copyCommands } from './open-copy';
import { openManual } from './open-manual';
import { realCommands } from './real';
import { offerRebalancing, rebalanceTasks } from './rebalance';
import { applyRemedy } from './remedies';
import { rollbackService } from './roll-back';
import { timeCommands } from './time';

const throughManager: readonly Command[] = [
  { id: 'createNetwork', run: createNetwork },
  { id: 'removeNetwork', run: removeNetwork },
  { id: 'createService', run: createService },
  { id: 'scaleService', run: scaleService },
  { id: 'updateImage', run: updateImage },
  { id: 'updateService', run: updateService },
  { id: 'addMissingVariable', run: addMissingVariable },
  { id: 'restartService', run: restartService },
  { id: 'rebalanceTasks', run: rebalanceTasks },
  { id: 'rollbackService', run: rollbackService },
  { id: 'removeService', run: removeService },
  { id: 'drainNode', run: setAvailability('drain') },
  { id: 'pauseNode', run: setAvailability('pause') },
  { id: 'activateNode', run: setAvailability('active') },
  { id: 'promoteNode', run: setRole('manager') },
  { id: 'demoteNode', run: setRole('worker') },
  { id: 'addNode', run: addNode },
  { id: 'removeNode', run: removeNode },
  { id: 'editNodeLabels', run: editNodeLabels },
];

export function registerCommands(app: App): void {
  const events = new EventChannel(app);
  app.context.subscriptions.push({ dispose: offerRebalancing(app) });
  registerAll(app, [
    ...throughManager.map((command) => ({ ...command, needsManager: true })),
    { id: 'powerOffNode', run: power('off') },
    { id: 'powerOnNode', run: power('on') },
    { id: 'initSwarm', run: initSwarm },
    { id: 'startOver', run: startOver, opens: false },
    { id: 'takeOver', run: takeOver },
    { id: 'openAgain', run: openAgain, opens: false },
    { id: 'startNodes', run: startNodes },
    { id: 'showEvents', run: async () => events.show() },
    { id: 'openManual', run: openManual, opens: false },
    applyOffer,
    applyRemedy,
    ...dataCommands,
    ...realCommands,
    ...copyCommands,
    ...timeCommands,
    ...inspectCommands(new InspectDocuments(app), new ExplanationDocuments(app), new LogChannels(app)),
  ]);
}
