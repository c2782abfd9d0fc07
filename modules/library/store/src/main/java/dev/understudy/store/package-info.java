/**
 * A key-value store in a real folder, as {@code ./lab store} runs it. {@link
 * dev.understudy.store.StoreServer} keeps it open and serves other processes. {@link
 * dev.understudy.store.StoreAccess} reads, writes and backs it up, whether it is served or not.
 */
package dev.understudy.store;
