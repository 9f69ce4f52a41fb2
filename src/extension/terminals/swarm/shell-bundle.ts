// The parts of the CLI that the editor needs. They form a separate bundle, which is loaded when the first terminal or
// shell script opens.

import '../../../imitations/guests/install';

export { machineTools } from '../../../imitations/machine-tools';
export { hostPrograms } from '../../../imitations/machine-tools/shell-programs';
export { promptGuesses } from '../../../imitations/tutorials/prompt-guesses';
export { loadShellLibrary } from '../../../simulation/engine/listeners/shell-library';
export { complete, completeAt } from '../../../terminal/completion';
export { commandAt } from '../../../terminal/completion/command-line';
export { parsePartialDockerLine } from '../../../terminal/completion/docker';
export { CellShell } from '../../../terminal/session/cell-shell';
export { Session } from '../../../terminal/session/session';
export { ShownText } from '../../../terminal/session/shown-text';
export { engineAt } from '../../../terminal/shell/engines';
