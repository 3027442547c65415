package dev.inorder.launcher.retention;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.retention.RetentionCommand.RetentionPages;
import dev.inorder.launcher.terminal.ExactJson;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RetentionPagesTest {
  @Test
  void pagesAreAddedUpByHolderAndKeepTheOldestFlow() throws IOException {
    var first =
        json(
            "{'deleted_events':7,'due':{'events':1,'bytes':10},'held':[{'by':'reader','name':'a','events':1,'bytes':5,'oldest':'2026-01-01T00:00:00Z','flow_id':'A'}],'next':'p2'}");
    var pages =
        Map.of(
            "p2",
                json(
                    "{'deleted_events':7,'due':{'events':0,'bytes':0},'held':[{'by':'reader','name':'b','events':4,'bytes':9,'flow_id':'B'}],'next':'p3'}"),
            "p3",
                json(
                    "{'deleted_events':7,'due':{'events':2,'bytes':20},'held':[{'by':'reader','name':'a','events':2,'bytes':6,'oldest':'2026-01-02T00:00:00Z','flow_id':'C'}]}"));

    assertThat(RetentionPages.sum(first, cursor -> requireNonNull(pages.get(cursor))).toString())
        .isEqualTo(
            json("{'deleted_events':7,'due':{'events':3,'bytes':30},'held':[{'by':'reader','name':'a','events':3,'bytes':11,'oldest':'2026-01-01T00:00:00Z','flow_id':'A'},{'by':'reader','name':'b','events':4,'bytes':9,'flow_id':'B'}]}")
                .toString());
  }

  private static JsonNode json(String text) throws IOException {
    return ExactJson.MAPPER.readTree(text.replace('\'', '"'));
  }
}
