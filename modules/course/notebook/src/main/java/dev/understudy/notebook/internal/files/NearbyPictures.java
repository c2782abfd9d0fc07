package dev.understudy.notebook.internal.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.AttributeProvider;

/** Embeds the PNG and SVG images of text cells into the page if they are in the notebook's folder. */
public final class NearbyPictures implements AttributeProvider {
  private final Path folder;

  public NearbyPictures(Path notebook) {
    folder = notebook.toAbsolutePath().normalize().getParent();
  }

  @Override
  public void setAttributes(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof Image image && image.getDestination().matches(".*\\.(png|svg)")) {
      attributes.computeIfPresent("src", (name, source) -> inlined(image.getDestination(), source));
    }
  }

  /**
   * The image as a data URI. If it cannot be read or is elsewhere, it stays a link, and the page
   * shows its description.
   */
  private String inlined(String destination, String otherwise) {
    try {
      Path file = folder.resolve(destination).normalize();
      String type = destination.endsWith(".svg") ? "data:image/svg+xml" : "data:image/png";
      return file.startsWith(folder) && Files.isRegularFile(file)
          ? type + ";base64," + Base64.getEncoder().encodeToString(Files.readAllBytes(file))
          : otherwise;
    } catch (InvalidPathException | IOException unreadable) {
      return otherwise;
    }
  }
}
