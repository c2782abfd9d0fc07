/**
 * Lets a module hunt its own broken twins. An {@link Exhibit} is a twin with the
 * promise that it breaks, and a {@link Hunt} searches for a seed that shows it.
 * The class {@code Zoo}, in the module of that name, lists the exhibits of all lessons.
 */
package dev.understudy.chaos.hunt;
