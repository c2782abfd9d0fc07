// Makes elements. Strings become text nodes, never markup.

const TERM_COLOURS = ['#0072b2', '#00805c', '#a04a84', '#966400', '#5b4bc4', '#0e7885'];
const drawn = new Map();
let root = document;

export const byId = id => root.getElementById(id);
export const prefersStill = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
export const isNarrow = () => byId('ring').clientWidth < 560;
export const colour = term => term > 0 ? TERM_COLOURS[(term - 1) % TERM_COLOURS.length] : '#46627a';
export const seconds = (millis, digits = 2) => `${(millis / 1000).toFixed(digits)} s`;
export const rem = () => parseFloat(getComputedStyle(document.documentElement).fontSize);

/** Functions become listeners. The content is a text or nested lists, in which false stands for nothing. */
function fill(element, attributes, content = []) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name, value);
    else if (value !== undefined) element.setAttribute(name, value);
  }
  element.replaceChildren(...[content].flat(Infinity).filter(part => part || part === 0));
  return element;
}

export const html = (tag, ...rest) => fill(document.createElement(tag), ...rest);
export const svg = (tag, ...rest) => fill(document.createElementNS('http://www.w3.org/2000/svg', tag), ...rest);
export const button = (words, click, attributes) => html('button', { click, 'data-name': words, ...attributes }, words);
export const table = rows => html('dl', {}, rows.map(([name, value]) => [html('dt', {}, name), html('dd', {}, value)]));

/** Draws into a copy of the picture and its panels, which has the same ids in a tree of its own. */
export function inTwin(draw) {
  const twin = byId('twin');
  root = twin.shadowRoot ?? fill(twin.attachShadow({ mode: 'open' }), {}, [
    html('link', { rel: 'stylesheet', href: 'page.css' }),
    html('div', { class: 'recorded twin' }, [...document.querySelectorAll('#introduction #guide, #mission, main, aside')].map(part => part.cloneNode(true))),
  ]);
  draw();
  root = document;
}

/** Gives the keyboard back to the control of this name, which may have been redrawn. */
export function focus(name) {
  if (name) document.querySelector(`[data-name="${CSS.escape(name)}"]`)?.focus({ preventScroll: true });
}

/** Redraws only if the key has changed: an element that is replaced under the mouse loses its click. */
export function show(id, key, content = () => key) {
  if (!hasChanged(id, key)) return;
  const focused = byId(id).contains(document.activeElement) && document.activeElement.dataset.name;
  fill(byId(id), {}, content());
  focus(focused);
}

/** Like `show`, for content without listeners. It keeps what has not changed, because laying out text is slow. */
export function update(id, key, content) {
  if (hasChanged(id, key)) patch(byId(id), fill(byId(id).cloneNode(), {}, content()));
}

function hasChanged(id, key) {
  const [before, json] = [drawn.get(byId(id)), JSON.stringify(key)];
  drawn.set(byId(id), json);
  return before !== json;
}

function patch(parent, model) {
  const [present, wanted] = [[...parent.childNodes], [...model.childNodes]];
  present.slice(wanted.length).forEach(old => old.remove());
  wanted.forEach((fresh, index) => {
    const old = present[index];
    if (!old) parent.append(fresh);
    else if (old.isEqualNode(fresh)) return;
    else if (old.cloneNode().isEqualNode(fresh.cloneNode())) patch(old, fresh);
    else old.replaceWith(fresh);
  });
}
