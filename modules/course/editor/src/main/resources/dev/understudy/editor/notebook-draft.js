// Unsaved work that outlasts a restart of ./lab. It stays in the storage of this tab, under the name of its notebook.
import { address, call, isPrintedAddress, notebook } from '/notebook-server.js';

let presence; // a socket that closes when ./lab ends. A page that is being left has no time to ask.

/** The server has just answered, so the reader can save. From now on, leaving the page discards its edits. */
export function watchServer() {
  if (!presence || presence.readyState === WebSocket.CLOSED) presence = new WebSocket(`ws://${location.host}${address('presence')}`);
}

/** Keeps the work, in the form of an answer of /api/file, but only if the end of ./lab has kept the reader from saving it. */
export function leaveDraft(file) {
  dropDraft();
  if (presence.readyState === WebSocket.CLOSED) sessionStorage.setItem(notebook, JSON.stringify({ file }));
}

export function dropDraft() {
  sessionStorage.removeItem(notebook);
}

/** The draft of this notebook, or undefined. */
export function draft() {
  return JSON.parse(sessionStorage.getItem(notebook))?.file;
}

/** The page of another notebook, if the reader has come with a new address and this tab has a draft of that one. */
export async function pageOfOtherDraft() {
  const other = Object.keys(sessionStorage).find((name) => name.endsWith('.ipynb'));
  if (!isPrintedAddress || !other || draft()) return null;
  const page = `/${encodeURIComponent(other.replace('.ipynb', '.html'))}`;
  return call(address('file', { notebook: other })).then(() => page, () => null); // the notebook may be gone
}
