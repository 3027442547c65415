package dev.inorder.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.client.EraseResult.DryRun;
import dev.inorder.client.EraseResult.Erased;
import dev.inorder.client.EraseResult.Erasing;
import dev.inorder.client.EraseResult.Hold;
import dev.inorder.client.EraseResult.Refused;
import dev.inorder.client.EraseResult.Unknown;
import dev.inorder.client.ProducerClient.Attempts;
import java.net.ConnectException;
import java.util.Set;

/** What the attempts to erase one flow have established. */
final class EraseAttempts implements Attempts {
  /** These prove that an earlier attempt erased nothing either. */
  private static final Set<String> CONCLUSIVE =
      Set.of("not_found", "built_in_flow", "invalid_request");

  private final Erasure erasure;
  private EraseResult result = new Unknown("the timeout passed before the first attempt");
  private boolean mayBeStored;
  private boolean isFinal;

  EraseAttempts(Erasure erasure) {
    this.erasure = erasure;
  }

  EraseResult result() {
    return result;
  }

  @Override
  public boolean isFinal() {
    return isFinal;
  }

  @Override
  public void failed(Throwable error) {
    mayBeStored |= !(error instanceof ConnectException);
    result = new Unknown(error.toString());
  }

  @Override
  public void responded(int status, String text) {
    var body = WireJson.read(text);
    var code = body.path("code").asText();
    var detail = body.path("detail").asText("the response is not from an Inorder producer");
    isFinal = !Attempts.isTransient(status);
    mayBeStored |= status / 100 == 2 || status >= 500;
    if (status == 200 && body.path("flow_id").asText().equals(erasure.flowId())) {
      result = succeeded(body);
    } else if (!isFinal || (mayBeStored && !CONCLUSIVE.contains(code))) {
      result = new Unknown("HTTP %d %s: %s".formatted(status, code, detail));
    } else {
      result = new Refused(status, code, detail);
    }
  }

  private EraseResult succeeded(JsonNode body) {
    long seq = body.path("seq").asLong();
    if (body.path("result").asText().equals("erased")) {
      return new Erased(seq);
    }
    if (erasure.dryRun()) {
      return new DryRun(body.path("events").asLong(), body.path("bytes").asLong());
    }
    var holds =
        body.path("held_by")
            .valueStream()
            .map(hold -> new Hold(hold.path("by").asText(), hold.path("name").asText()));
    return new Erasing(seq, holds.toList());
  }
}
