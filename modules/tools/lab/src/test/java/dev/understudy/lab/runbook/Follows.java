package dev.understudy.lab.runbook;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The sections of the runbook of which a test sees every symptom and runs every command. */
@Retention(RetentionPolicy.RUNTIME)
@interface Follows {
  String[] value();
}
