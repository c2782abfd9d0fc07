// The page's requests to ./lab, which has a new token after each start.
const KEEP = 'Your unsaved work stays in this tab.';

const given = new URLSearchParams(location.search).get('token');
/** True if the reader has opened the address that ./lab printed, and not a link. */
export const isPrintedAddress = given !== null;
if (given) localStorage.setItem('token', given);
// A class should not read the token from the projector. And only at its base does a link to a section stay on the page.
history.replaceState(null, '', new URL(document.baseURI).pathname + location.hash);

const token = () => localStorage.getItem('token') ?? ''; // another tab may have brought a newer one
export const notebook = document.querySelector('main[data-notebook]')?.dataset.notebook;

export function address(route, parameters = {}) {
  return `/api/${route}?${new URLSearchParams({ token: token(), notebook, ...parameters })}`;
}

/** Resolves with the answer, or throws an error for the reader. */
export async function call(target, options) {
  const response = await fetch(target, options).catch(() => {
    throw new Error(`The server does not answer. Start ./lab --embedded --port ${location.port}, and open its new address. ${KEEP}`);
  });
  if (response.status === 403) throw new Error(`./lab has a new token: open the new address that it has printed. ${KEEP}`);
  const answer = await response.json();
  if (!response.ok) throw new Error(answer.refused);
  return answer;
}
