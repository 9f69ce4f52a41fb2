// The guests (imitated software) installed in this thread. Without guests, a server only logs and serves the fixed
// texts in its image's description.
import type { Applications, Guest, GuestServer } from './guest';
import type { Behaviour, ImageDefinition } from './images/definition';

const guests: Guest[] = [];
const servers = new Map<string | undefined, GuestServer>();
let installedApplications: Applications | undefined;

export function addGuest(guest: Guest): void {
  guests.push(guest);
  for (const [name, server] of Object.entries(guest.servers ?? {})) servers.set(name, server);
  installedApplications ??= guest.applications;
}

/** Calls `ask` for each guest (imitated product) in turn, and returns the first defined result. */
export function askGuests<Answer>(ask: (guest: Guest) => Answer | undefined): Answer | undefined {
  for (const guest of guests) {
    const answer = ask(guest);
    if (answer) return answer;
  }
  return undefined;
}

export const guestNamed = (name: string | undefined): GuestServer | undefined => servers.get(name);

export const guestOf = ({ site, server }: Behaviour): GuestServer | undefined => servers.get(site ?? server);

export const applications = (): Applications | undefined => installedApplications;

/** Attaches an imitated server to an image, if a guest lists that image as one that it runs. */
export function withGuest(image: ImageDefinition): ImageDefinition {
  const [site] = [...servers].find(([, { images }]) => images?.includes(image.name)) ?? [];
  return site ? { ...image, behaviour: { site, ...image.behaviour } } : image;
}
