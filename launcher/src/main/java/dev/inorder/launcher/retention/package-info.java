/** Deleting events: the preview of retention, and the erasure of a flow. */
@NullMarked
package dev.inorder.launcher.retention;

import org.jspecify.annotations.NullMarked;
