package dev.understudy.forms.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a record that is not encoded, sent or hashed. The record needs a constructor of
 * its other components, through which it is read. A node's disk must keep the component all the same,
 * so the record needs a serializer for that, as {@code Outcome} has.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface NotStored {}
