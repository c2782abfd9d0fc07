/**
 * A Jupyter kernel for Java, with version 5.3 of the messaging protocol over ZeroMQ. It runs cells
 * in a {@link dev.understudy.notebook.CellEngine}.
 *
 * <p>Each socket belongs to one thread, and never to the one that runs cells. That thread may be
 * interrupted, and an interrupt would permanently close the pipes of a ZeroMQ socket. Therefore the
 * output of cells goes through a queue.
 *
 * <p>Left out: widgets (comms are refused), the debugger, magics other than {@code %jars}, {@code transport: ipc}.
 *
 * @see <a href="https://jupyter-client.readthedocs.io/en/stable/messaging.html">Messaging in
 *     Jupyter</a>
 */
package dev.understudy.notebook.kernel;
