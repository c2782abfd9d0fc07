/**
 * Lets a module hunt its own broken twins. An {@link Exhibit} is a twin with the
 * promise that it breaks, and a {@link Hunt} searches for a seed that shows it.
 * The class {@code Lessons}, in the module {@code zoo}, lists the exhibits of all lessons.
 */
package dev.understudy.chaos.hunt;
