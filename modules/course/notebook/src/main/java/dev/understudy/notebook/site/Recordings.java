package dev.understudy.notebook.site;

import java.util.Set;
import java.util.TreeSet;
import org.jsoup.nodes.Element;

/** Shows the recorded run of each mission that a notebook names, below the text that names it. */
final class Recordings {
  private Recordings() {}

  static void show(Page notebook, Set<String> files) {
    Set<String> shown = new TreeSet<>();
    for (Element command : notebook.body().select("code:matchesOwn(^\\./lab play [a-z])")) {
      String mission = command.text().split(" ", -1)[2];
      if (files.contains("play/" + mission + ".js") && shown.add(mission)) {
        String address = Links.address(notebook, "play/index.html") + "#mission=" + mission;
        Element figure = new Element("figure").addClass("recording");
        figure
            .appendElement("figcaption")
            .text("A recorded run of the mission " + mission + ", next to the repaired design. ")
            .appendElement("a")
            .attr("href", address)
            .text("Open it on its own page");
        figure
            .appendElement("iframe")
            .attr("src", address)
            .attr("loading", "lazy")
            .attr("title", "The mission " + mission);
        Element block = command.closest(".cell > *");
        while (block.nextElementSibling() != null && block.nextElementSibling().is(".recording")) {
          block = block.nextElementSibling();
        }
        block.after(figure);
      }
    }
  }
}
