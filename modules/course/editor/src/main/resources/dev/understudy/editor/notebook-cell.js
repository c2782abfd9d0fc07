import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { Decoration, EditorView, MatchDecorator, ViewPlugin, keymap, lineNumbers } from '@codemirror/view';

const KEYWORDS = 'abstract boolean break case catch class continue default do double else enum extends final finally for if '
  + 'implements import instanceof int interface long new private protected public record return sealed static super switch '
  + 'this throw throws try var void while';
const TOKENS = { comment: '//.*', text: '"(?:\\\\.|[^"\\\\])*"', literal: '\\b(?:\\d[\\w.]*|true|false|null)\\b',
  keyword: `\\b(?:${KEYWORDS.replaceAll(' ', '|')})\\b` };
const tokens = new MatchDecorator({
  regexp: new RegExp(Object.entries(TOKENS).map(([kind, pattern]) => `(?<${kind}>${pattern})`).join('|'), 'g'),
  decoration: ({ groups }) => Decoration.mark({ class: Object.keys(TOKENS).find((kind) => groups[kind]) }),
});
const colours = ViewPlugin.define(
  (view) => ({ marks: tokens.createDeco(view), update(change) { this.marks = tokens.updateDeco(change, this.marks); } }),
  { decorations: (plugin) => plugin.marks });

const linesOf = (text) => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

export const button = (name, onclick, title = '') => element('button', { name, onclick, title }, name);

/** A code cell on the page. It keeps `json`, the cell in the notebook's format, up to date. */
export class CodeCell {
  /** '' until it is asked to run in the current JVM; then 'waiting', 'running', 'done' or 'failed'. */
  state = '';
  label = element('span', { className: 'number' });
  javadoc = element('pre', { className: 'javadoc' });
  /** The fold around the stored answer to a prediction. A run takes it off the page, but it still says whether the answer is known. */
  #answer;
  /** While the cell of a prediction runs, what it had before: `json` and the `nodes` of its outputs. Otherwise null. */
  #beforeRun = null;
  /** The fold around the editor, or null. Opening it leaves the notebook's mark as it is. */
  #fold = null;

  constructor(json, outputsHtml, actions) {
    this.json = json;
    this.outputs = element('div', { className: 'outputs', innerHTML: outputsHtml });
    this.#answer = this.outputs.querySelector('.answer');
    this.editor = new EditorView({ doc: [json.source].flat().join(''), extensions: this.#extensions(actions) });
    if (json.metadata.jupyter?.source_hidden && this.source.trim()) this.#fold = this.#folded(actions);
    this.element = element('div', { className: 'cell code' },
      element('div', { className: 'controls' }, this.label,
        button('Run', () => actions.run([this]), 'Shift+Enter'),
        button('Run to here', () => actions.runUpTo(this), 'Run all cells above, and this one'),
        button('Add cell', () => actions.addBelow(this), 'Add a cell below. Empty cells are not saved.')),
      element('div', { className: 'source' }, this.#fold ?? this.editor.dom), this.javadoc, this.outputs);
  }

  get source() {
    return this.editor.state.doc.toString();
  }

  /** Null if the cell answers no prediction. */
  get isAnswerHidden() {
    return this.#answer && !this.#answer.open;
  }

  /** What a save and a draft keep. A prediction without outputs has no fold, so it keeps the old ones until its run has ended. */
  get saved() {
    const nodes = this.#beforeRun?.nodes ?? [...this.outputs.children];
    return { json: { ...this.json, ...this.#beforeRun?.json }, html: nodes.map((node) => node.outerHTML).join('') };
  }

  focus() {
    if (this.#fold?.open === false) this.#fold.firstChild.focus({ preventScroll: true });
    else this.editor.focus();
  }

  revealAnswer() {
    this.#answer?.setAttribute('open', '');
  }

  clearOutputs(executionCount) {
    const { outputs, execution_count } = this.json;
    if (this.#answer) this.#beforeRun = { json: { outputs, execution_count }, nodes: [...this.outputs.children] };
    Object.assign(this.json, { outputs: [], execution_count: executionCount });
    this.outputs.replaceChildren();
  }

  onRunEnded() {
    this.#beforeRun = null;
  }

  /** Java has ended during the run. */
  onRunCutOff() {
    if (!this.#beforeRun) return;
    Object.assign(this.json, this.#beforeRun.json);
    this.outputs.replaceChildren(...this.#beforeRun.nodes);
    this.#beforeRun = null;
  }

  addOutput({ output, html }) {
    const last = this.json.outputs.at(-1);
    if (output.output_type === 'stream' && last?.name === output.name) {
      last.text = linesOf(last.text.concat(output.text).join(''));
      this.outputs.lastElementChild.firstChild.append(output.text.join(''));
    } else {
      this.json.outputs.push(output);
      this.outputs.insertAdjacentHTML('beforeend', html);
    }
  }

  get #firstLine() {
    return this.source.trim().split('\n')[0];
  }

  #folded(actions) {
    const onkeydown = (event) => {
      if (event.key !== 'Enter' || !(event.shiftKey || event.ctrlKey || event.metaKey)) return;
      event.preventDefault(); // or the key opens the fold
      actions.run([this]);
      if (event.shiftKey) actions.focusAfter(this);
    };
    const line = element('code', { className: 'comment' }, this.#firstLine);
    return element('details', { className: 'folded' }, element('summary', { onkeydown }, line), this.editor.dom);
  }

  #extensions(actions) {
    const bind = (key, action) => ({ key, run: () => { action(); return true; } });
    const inspect = ({ state }) => {
      const cursor = state.selection.main.head;
      const isInCode = cursor > state.doc.lineAt(cursor).from; // otherwise the key moves the focus
      if (isInCode) actions.inspect(this, cursor);
      return isInCode;
    };
    return [
      keymap.of([
        bind('Shift-Enter', () => { actions.run([this]); actions.focusAfter(this); }),
        bind('Mod-Enter', () => actions.run([this])),
        { key: 'Shift-Tab', run: inspect },
        ...defaultKeymap, ...historyKeymap]),
      history(), lineNumbers(), colours,
      EditorView.contentAttributes.of({ 'aria-label': 'Java code', tabindex: 0 }),
      EditorView.updateListener.of((update) => {
        if (update.selectionSet) this.javadoc.textContent = '';
        if (update.docChanged) {
          this.json.source = linesOf(this.source);
          this.#fold?.querySelector('summary > code').replaceChildren(this.#firstLine);
          actions.changed();
        }
      })];
  }
}

/** The newest output of a cell, as a value that `updateDisplay` or the frames of a live picture replace. */
export class Displayed {
  /** True for a live picture that has not ended. */
  isMoving = false;
  #json;
  #view;

  constructor(cell) {
    this.cell = cell;
    this.#json = cell.json.outputs.at(-1);
    this.#view = cell.outputs.lastElementChild;
  }

  get image() {
    return this.#view.querySelector('img');
  }

  /** Leaves a picture in its place. A new one would be blank until it has loaded, and forget its size and where it was scrolled to. */
  replace({ output, html, isMoving }) {
    this.isMoving = isMoving;
    Object.assign(this.#json, output);
    const next = element('div', { innerHTML: html }).firstElementChild;
    const parts = [...next.childNodes];
    const [picture, nextPicture] = [this.#view, next].map((view) => view.querySelector(':scope > .picture'));
    if (!picture || !nextPicture) {
      this.#view.replaceChildren(...parts);
      return;
    }
    copyAttributes(nextPicture.lastChild, picture.lastChild);
    [...this.#view.childNodes].filter((part) => part !== picture).forEach((part) => part.remove());
    picture.before(...parts.slice(0, parts.indexOf(nextPicture)));
    picture.after(...parts.slice(parts.indexOf(nextPicture) + 1));
  }
}

function copyAttributes(from, to) {
  to.getAttributeNames().filter((name) => !from.hasAttribute(name)).forEach((name) => to.removeAttribute(name));
  for (const { name, value } of from.attributes) to.setAttribute(name, value);
}
