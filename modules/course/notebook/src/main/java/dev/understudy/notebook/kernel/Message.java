package dev.understudy.notebook.kernel;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message of the Jupyter protocol.
 *
 * @param identities the ZeroMQ identities of the receiver or sender; on iopub the topic
 * @param header its type, id and sender
 * @param parent the header of the request to which it belongs; empty if there is none
 * @param metadata what a front end adds, such as the id of a cell
 * @param content its content
 */
record Message(
    List<byte[]> identities,
    ObjectNode header,
    ObjectNode parent,
    ObjectNode metadata,
    ObjectNode content) {
  static final String PROTOCOL_VERSION = "5.3";

  /** Names this process in all its headers. A new session tells a client of a restart. */
  private static final String SESSION = UUID.randomUUID().toString();

  Message(List<byte[]> identities, ObjectNode header, ObjectNode parent, ObjectNode content) {
    this(identities, header, parent, JsonNodeFactory.instance.objectNode(), content);
  }

  /** This message as one that no request has caused. */
  Message withoutParent() {
    return new Message(identities, header, JsonNodeFactory.instance.objectNode(), content);
  }

  /** The type of the message, such as {@code execute_request}. */
  String type() {
    return header.path("msg_type").asString("");
  }

  /** Creates a reply to the sender of this message. */
  Message reply(String type, ObjectNode content) {
    return new Message(identities, header(type), header, content);
  }

  /** Creates a message to all clients about this one. */
  Message broadcast(String type, ObjectNode content) {
    return new Message(
        List.of(type.getBytes(StandardCharsets.UTF_8)), header(type), header, content);
  }

  /** Creates a message that belongs to no request. */
  static Message unasked() {
    JsonNodeFactory json = JsonNodeFactory.instance;
    return new Message(List.of(), json.objectNode(), json.objectNode(), json.objectNode());
  }

  private static ObjectNode header(String type) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("msg_id", UUID.randomUUID().toString())
        .put("session", SESSION)
        .put("username", "kernel")
        .put("date", Instant.now().toString())
        .put("msg_type", type)
        .put("version", PROTOCOL_VERSION);
  }
}
