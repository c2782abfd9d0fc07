/**
 * The course as pages for a web server or a disk. Start here: {@link dev.understudy.notebook.site.Site}.
 *
 * <p>A page needs no other file: its style, its pictures and one script are in it. The script
 * checks answers, searches and follows the reader in the contents; everything can be read without it. What others
 * have written (Markdown, outputs of cells) becomes text, links, tables and pictures, and nothing
 * else.
 */
package dev.understudy.notebook.site;
