/** The scenarios of this lesson, for the catalogue. They may change in any release. */
package dev.understudy.text.internal;
