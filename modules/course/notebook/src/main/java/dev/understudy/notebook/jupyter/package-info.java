/**
 * Finds a Jupyter or fetches one, and serves the notebooks with it. Internal to the command line.
 *
 * <p>The script {@code lab} compiles this package by itself, to fetch JupyterLab while Maven builds
 * the rest. So it uses only the JDK and the module {@code launch}.
 */
package dev.understudy.notebook.jupyter;
