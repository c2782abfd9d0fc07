package dev.understudy.notebook;

/** Receives the output of cells in chunks, in order. Called by one thread at a time. */
@FunctionalInterface
public interface OutputListener {

  /** The output streams of a Java program. */
  enum Source {
    /** {@code System.out}. */
    STDOUT("stdout"),
    /** {@code System.err}. */
    STDERR("stderr");

    private final String jupyterName;

    Source(String jupyterName) {
      this.jupyterName = jupyterName;
    }

    /** The name of the stream in Jupyter messages and in notebook files. */
    public String jupyterName() {
      return jupyterName;
    }
  }

  /** Receives a chunk of text, which is never empty and may contain many lines or part of one. */
  void onText(Source source, String text);
}
