// The program's thread for a simulation.
import '../guests/install';
import '../client/background/simulation-worker';
