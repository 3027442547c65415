package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A flow type's file loses a part, or the folder loses the file. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class TypeRemovalTest extends Network {
  private static final String STRICT =
      """
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { approved: approved } }
        approved: { on: { refunded: refunded } }
        refunded: { final: true }
      """;
  private static final String LAX =
      STRICT.replace("approved: approved", "approved: approved, refunded: refunded");
  private static final String REFUND = "transition refunded from state placed";
  private static final String OWN_FEED = upstreams("orders: { from: beginning }");

  private final Engine engine;

  TypeRemovalTest(Engine engine) {
    this.engine = engine;
  }

  @Test
  void removedTransitionIsRefusedByTheCommandOverHttpAndAtTheStart() throws Exception {
    var node = withAnOrder(LAX).define("order", STRICT);

    assertThat(at(node, "types register").exit(1)).contains(REFUND + " is removed", "put back");
    assertThat(at(node, "types register --rollback").exit(1)).contains(REFUND + " is removed");
    assertThat(node.producer("PUT", "/flow-types/order", "type: order\n" + STRICT).status())
        .isEqualTo(409);
    assertThatThrownBy(node::restart).hasMessageContainingAll("order.yaml", REFUND + " is removed");

    node.define("order", LAX).restart().append("order.refunded", "A", 2);
  }

  @Test
  void earlierDefinitionStartsButTheCommandDoesNotPassItOffAsAnEdit() throws Exception {
    var node = withAnOrder(STRICT).define("order", LAX).restart();
    var restore = backUp(node);

    node.define("order", STRICT).restart();
    assertThat(at(node, "types register").exit(1)).contains(REFUND, "--rollback");
    assertThat(at(node, "types register --rollback").ok()).contains("subset at the producer");
    assertThat(restore.call().producer("/flow-types/order").at("/states/placed/on")).hasSize(2);
  }

  @Test
  void readerThatSkippedADefinitionStillFollowsTheProducer() throws Exception {
    var node = withAnOrder(STRICT).define("order", LAX).restart();
    node.append("order.refunded", "A", 2);
    node.define("order", STRICT).restart();

    var late = reader(engine, "mail", node, BEGINNING);

    eventually(() -> assertThat(late.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  @Test
  void fileOfATypeWithEventsCannotBeRemoved() throws Exception {
    var node = withAnOrder(STRICT);

    assertThatThrownBy(() -> without(node, "order"))
        .hasMessageContainingAll("flow type order has events", "put it back");
    Files.delete(node.folder.resolve("flows"));
    assertThatThrownBy(node::restart).hasMessageContaining("flow type order has events");

    node.define("order", STRICT).restart().append("order.approved", "A", 2);
  }

  @Test
  void removedFileTakesAnUnusedTypeAwayButNoneThatWasRegisteredOverHttp() throws Exception {
    var node = node(engine, "orders").define("order", "").define("ordr", "").start(OWN_FEED);
    node.producer("PUT", "/flow-types/note", "type: note");

    without(node, "ordr");

    assertThat(node.advance("A", "", "ordr.placed", "A-1").text())
        .contains("unknown flow type ordr");
    assertThat(node.producer("/flow-types").findValuesAsText("type"))
        .containsExactly("note", "order");
  }

  @Test
  void earlierFolderStartsAndKeepsTheNewerType() throws Exception {
    var node = withAnOrder(STRICT).define("refund", "").restart();

    without(node, "refund").append("refund.asked", "R", 1);

    assertThatThrownBy(node.define("parcel", "")::restart)
        .hasMessageContaining("flow type refund has events");
  }

  @Test
  void releaseThatHadNoFolderYetStarts() throws Exception {
    var node = node(engine, "orders").start(OWN_FEED).define("order", "").restart();
    node.append("order.placed", "A", 1);

    assertThat(without(node, "order").producer("/flows/A").path("seq").asInt()).isOne();
  }

  private TestNode withAnOrder(String definition) throws IOException, SQLException {
    var node = node(engine, "orders").define("order", definition).start(OWN_FEED);
    node.append("order.placed", "A", 1);
    return node;
  }

  private static TestNode without(TestNode node, String type) throws IOException {
    Files.delete(node.folder.resolve("flows/" + type + ".yaml"));
    return node.restart();
  }
}
