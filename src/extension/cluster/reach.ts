/** True if the editor has sockets and files. In a browser, `reach.web.ts` sets it to false. */
export const hasMachine: boolean = true;
