package dev.understudy.fencing.scenario;

/** An {@link FencingOperator} tells a {@link Leader} to lead this epoch. */
public record Lead(long epoch) {}
