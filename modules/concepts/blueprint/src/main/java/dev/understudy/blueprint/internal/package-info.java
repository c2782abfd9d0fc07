/** What other modules need of a blueprint. It is promised to nobody, and may change. */
package dev.understudy.blueprint.internal;
