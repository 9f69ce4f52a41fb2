// The entry point of the program's simulation thread.
import '../imitations/guests/install';
import '../client/background/simulation-worker';
