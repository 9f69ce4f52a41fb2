/** A command fails as openssl does, in its words. Other errors say what the simulation lacks. */
export class Failure extends Error {}
