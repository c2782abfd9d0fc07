/**
 * Reads Java as text, and runs none of it. These classes find names and positions in cells, and
 * the imports and the Javadoc that belong to a name.
 */
package dev.understudy.notebook.internal.source;
