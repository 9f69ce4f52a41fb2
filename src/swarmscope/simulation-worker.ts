// The entry point of the program's simulation thread.
import '../guests/install';
import '../client/background/simulation-worker';
