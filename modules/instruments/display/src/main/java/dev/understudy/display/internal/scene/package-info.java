/**
 * Turns a trace into the content of a diagram, and draws nothing. {@link SceneReader} connects
 * related events to a {@link Scene}. The other classes select from it, fold periodic messages and
 * shorten texts.
 */
package dev.understudy.display.internal.scene;
