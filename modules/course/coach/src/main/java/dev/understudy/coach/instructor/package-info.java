/**
 * What an instructor does with the exercises: hand out a {@link StudentEdition}, and grade the
 * {@link Submissions}.
 */
package dev.understudy.coach.instructor;
