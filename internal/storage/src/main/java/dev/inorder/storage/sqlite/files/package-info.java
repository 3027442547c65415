/** SQLite's files as the operating system sees them: their links, owners and raw contents. */
@NullMarked
package dev.inorder.storage.sqlite.files;

import org.jspecify.annotations.NullMarked;
