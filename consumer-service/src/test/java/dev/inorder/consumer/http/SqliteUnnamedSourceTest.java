package dev.inorder.consumer.http;

import dev.inorder.scratch.Engine;

class SqliteUnnamedSourceTest extends UnnamedSourceContract {
  SqliteUnnamedSourceTest() {
    engine = Engine.SQLITE;
  }
}
