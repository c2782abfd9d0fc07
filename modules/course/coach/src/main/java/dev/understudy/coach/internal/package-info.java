/** What the packages of the coach share. It is promised to nobody, and may change. */
package dev.understudy.coach.internal;
