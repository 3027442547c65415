/** What deleting old events costs, and what it leaves. */
@NullMarked
package dev.inorder.bench.retention;

import org.jspecify.annotations.NullMarked;
