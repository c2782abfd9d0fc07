/** What the engine shares with the kernel and with the code of cells. It is no API. */
package dev.understudy.notebook.internal;
