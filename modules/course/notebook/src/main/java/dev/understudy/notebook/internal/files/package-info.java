/**
 * Helps to write a notebook to a file. {@link NotebookJson} lays it out as Jupyter does, and
 * {@link NearbyPictures} embeds its images in a page.
 */
package dev.understudy.notebook.internal.files;
