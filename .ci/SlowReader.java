import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Keeps each JSON file below a folder open for a second, as a virus scanner may. */
public final class SlowReader {
  public static void main(String[] arguments) throws IOException, InterruptedException {
    scan(new File(arguments[0]));
    System.out.println("all were read");
  }

  private static void scan(File folder) throws IOException, InterruptedException {
    for (File file : folder.listFiles()) {
      if (file.isDirectory()) {
        scan(file);
      } else if (file.getName().endsWith(".json")) {
        try (InputStream open = new FileInputStream(file)) {
          Thread.sleep(1000);
        }
      }
    }
  }
}
