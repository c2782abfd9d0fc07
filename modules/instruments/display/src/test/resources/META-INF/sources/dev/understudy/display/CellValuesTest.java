class CellValuesTest {
  interface Lamp {
    /** Switches it on. */
    void on();

    /// Switches it off.
    ///
    /// It may be *off* already.
    void off();
  }
}
