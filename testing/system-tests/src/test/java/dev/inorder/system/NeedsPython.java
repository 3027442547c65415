package dev.inorder.system;

/** The example webhook receiver is written in Python. */
public final class NeedsPython extends Needed {
  NeedsPython() {
    super("Python 3.9 or newer");
  }

  @Override
  protected boolean isThere() {
    return succeeds("python3", "-c", "''.removeprefix('')");
  }
}
