// Starts the simulation's thread in the single executable, where Node finds no file of its parts.
import { loadPart } from './load-part';

loadPart('./simulation-worker.js');
