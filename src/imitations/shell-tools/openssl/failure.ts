/** An error that the real openssl also reports, with the same message. Other errors describe what isn't simulated. */
export class Failure extends Error {}
