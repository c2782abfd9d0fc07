/**
 * Start here: {@link Display}. It draws space-time diagrams of a {@link
 * dev.understudy.cluster.trace.Trace}, the nodes of a cluster, charts and tables, and shows source.
 *
 * <p>When a cluster fails, several nodes act at the same time, but a log prints everything one line
 * after the other. A space-time diagram puts the nodes next to each other, lets time flow downward,
 * and draws each message as an arrow. It shows which node knew what, and when.
 *
 * <p>Every picture can say what it shows: {@link Picture#inWords}. It is SVG and depends only on its content: the same trace gives the same bytes on
 * every machine, so pictures can be committed and compared. The SVG contains no styles, scripts or
 * ids, so it looks the same in a notebook, on a code-hosting page and in print. All methods of
 * {@code Display} return a {@link Rendered}, which a notebook can show without knowing this module.
 */
package dev.understudy.display;
